@import dev.bookpost.smtp.studio.MailText
@param MailText mail
!{var look = mail.look();}
!{var colour = mail.studio().colour().code();}
!{var background = look.background() == null ? colour : look.background();}
!{var height = mail.texts().locale().getLanguage().equals("ko") ? "1.7" : "1.55";}
<%-- These two hold only constants, so they are not escaped again for every email. --%>
!{var lines = "word-break:keep-all;overflow-wrap:anywhere;line-height:" + height;}
!{var family = "-apple-system,'Segoe UI',Roboto,'Apple SD Gothic Neo','Malgun Gothic','Noto Sans KR',sans-serif";}
<!doctype html>
<html lang="${mail.texts().locale().getLanguage()}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="supported-color-schemes" content="light dark">
<title>${mail.words().subject()}</title>
<style>
@media (prefers-color-scheme: dark) {
  .page { background: #13181a !important; }
  .card { background: #1c2225 !important; color: #e8edef !important; }
  .card td { border-color: #2c3539 !important; }
  .soft { color: #a3afb5 !important; }
  .gone { background: #2c3539 !important; }
  .gone * { color: #c3ccd0 !important; }
  .wait { background: #31270f !important; }
  .wait * { color: #e8edef !important; }
  .new { background: #163540 !important; }
  .new * { color: #e8edef !important; }
  .gone .word { color: #ffa197 !important; }
}
</style>
</head>
<body class="page" style="margin:0;padding:0;background:#f4f6f7">
<div style="display:none;max-height:0;overflow:hidden">${mail.preview()}</div>
<table class="page" role="presentation" width="100%" cellpadding="0" cellspacing="0" border="0" style="background:#f4f6f7"><tr><td align="center" style="padding:24px 12px">
<table class="card" role="presentation" width="100%" cellpadding="0" cellspacing="0" border="0" style="max-width:600px;background:#ffffff;color:#192024;border-radius:16px;font-family:$unsafe{family};font-size:16px;$unsafe{lines}">
<tr><td style="padding:20px 28px"><img src="cid:logo.png" height="28" alt="" style="vertical-align:middle;border:0"> <strong style="display:inline-block;vertical-align:middle;padding-left:6px">${mail.studio().name()}</strong></td></tr>
<tr><td class="${look.css()}" bgcolor="${background}" style="padding:28px;background:${background};color:${look.time()}">
<p class="word" style="margin:0 0 8px;font-size:16px;font-weight:600;color:${look.word()}">${mail.state()}</p>
<h1 style="margin:0;font-size:34px;line-height:1.2;letter-spacing:-.03em;color:${look.time()}${look == MailText.Look.GONE ? ";text-decoration:line-through" : ""}">
@for(var line : gg.jte.support.ForSupport.of(mail.headline()))
${line.get()}@if(!line.isLast())<br>@endif
@endfor
</h1>
@if(mail.about() != null)
<p style="margin:10px 0 0;color:${look.about()}">${mail.about()}</p>
@endif
</td></tr>
<tr><td style="padding:28px 28px 8px">
@for(String paragraph : mail.words().paragraphs())
<p style="margin:0 0 16px;white-space:pre-line">${paragraph}</p>
@endfor
<table role="presentation" cellpadding="0" cellspacing="0" border="0"><tr><td bgcolor="${colour}" style="border-radius:8px;background:${colour}"><a href="${mail.link()}" style="display:inline-block;padding:13px 22px;color:#ffffff;font-weight:600;text-decoration:none">${mail.button()}</a></td></tr></table>
</td></tr>
<tr><td style="padding:20px 28px 28px">
@if(!mail.facts().isEmpty())
<table role="presentation" width="100%" cellpadding="0" cellspacing="0" border="0">
@for(var fact : mail.facts().entrySet())
<tr><td class="soft" width="104" valign="top" style="padding:8px 12px 8px 0;border-top:1px solid #e0e5e7;font-size:14px;color:#566167">${fact.getKey()}</td><td valign="top" style="padding:8px 0;border-top:1px solid #e0e5e7;font-size:15px;white-space:pre-line">${fact.getValue()}</td></tr>
@endfor
</table>
@else
<%-- Account emails are short. Without this, spam filters take them for an image with hardly any text. --%>
<table role="presentation" width="100%" cellpadding="0" cellspacing="0" border="0">
<tr><td class="soft" style="padding:16px 0 0;border-top:1px solid #e0e5e7;font-size:14px;color:#566167">${mail.texts().get("mail.link")}<br><a class="soft" href="${mail.link()}" style="color:#566167;word-break:break-all">${mail.link()}</a></td></tr>
</table>
@endif
</td></tr>
</table>
<p class="soft" style="max-width:544px;margin:16px auto 0;font-family:$unsafe{family};font-size:13px;$unsafe{lines};color:#566167;text-align:left;white-space:pre-line">${mail.studio().contact()}<br>${mail.why()}@if(mail.unsubscribe() != null) <a class="soft" href="${mail.unsubscribe()}" style="color:#566167">${mail.texts().get("mail.unsubscribe")}</a>@endif</p>
</td></tr></table>
</body>
</html>
