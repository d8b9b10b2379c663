@import dev.bookpost.http.outbox.console.standalone.StandaloneConsole.Layout
@param Layout page
!{var words = page.words();}
<!doctype html>
<html lang="${words.locale().getLanguage()}">
<head>
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width, initial-scale=1">
  <title>${page.title()} · Bookpost</title>
  <link rel="icon" href="data:,">
  <link rel="stylesheet" href="${page.home()}assets/console.css">
  @if(page.isLive())
    <script src="${page.home()}assets/console.js" defer></script>
  @endif
</head>
<body>
  <svg hidden>
    @template.outbox.symbols()
  </svg>
  <a class="skip" href="#main">${words.text("skip")}</a>
  <header class="top"><div class="wrap wide"><a class="brand" href="${page.home()}">@template.outbox.icon(name = "mail")${words.text("nav.console")}</a></div></header>
  <main id="main" class="wrap wide">
    $unsafe{page.content()}
  </main>
  <footer class="foot"><div class="wrap wide line"><span>${words.text("standalone.zone", words.zone().getId())}</span>
    <a class="end" href="${page.otherLanguage()}" lang="${words.text("other.language.code")}">${words.text("other.language")}</a></div></footer>
</body>
</html>
