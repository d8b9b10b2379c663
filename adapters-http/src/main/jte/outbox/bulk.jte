@import dev.bookpost.http.outbox.console.bulk.BulkPage
@param BulkPage check
!{var visit = check.form().visit();}
!{var words = visit.words();}
!{var action = check.form().action();}
!{var summary = check.summary();}
!{var confirmation = visit.mayChange() ? check.confirmation() : null;}
<div class="stack loose">
  @template.outbox.nav(visit = visit, current = "/mails")
  <div class="panel stack">
    <h1>${check.title()}</h1>
    @for(var line : check.lines())
      <p>${line}</p>
    @endfor
    @if(summary.listed() > 0)
      <p class="panel wait" id="listed">${words.text("check.listed", summary.listed())}</p>
    @endif
  </div>
  @if(!check.rows().isEmpty())
    <section class="stack" id="groups"><h2>${words.text("check.groups")}</h2>
      <table>
        <thead><tr><th scope="col">${words.text("check.group")}</th><th scope="col" class="num">${words.text("console.mails")}</th><th scope="col" class="num opt">${words.text("console.queued")}</th></tr></thead>
        @for(var cause : summary.causes())
          <tbody>
            @if(!cause.name().isEmpty())<tr><td><strong>${cause.name()}</strong></td><td class="num"><strong>${words.number(cause.emails())}</strong></td><td class="opt"></td></tr>@endif
            @for(var group : cause.groups())
              <tr><td class="sub">${group.title()}@if(group.isMixed())<small>${words.text("check.group.mixed")}</small>@endif</td><td class="num">${words.number(group.emails())}</td><td class="num opt">${words.period(group.first(), group.last())}</td></tr>
            @endfor
            @if(cause.otherEmails() > 0)<tr><td class="sub"><details><summary class="plain">${words.text("check.group.others")}</summary>
              <ul>@for(var group : cause.others())<li>${group.title()} <span class="soft">(${words.text("number", group.emails())})</span></li>@endfor</ul></details></td><td class="num">${words.text("number", cause.otherEmails())}</td><td class="opt"></td></tr>@endif
          </tbody>
        @endfor
      </table></section>
    <section class="stack"><h2>${summary.emails() > check.rows().size() ? words.text("check.first", check.rows().size()) : words.text("check.each")}</h2>
      <table>
        <thead><tr><th scope="col">${words.text("console.mail")}</th><th scope="col">${words.text("check.happens")}</th><th scope="col" class="num opt">${words.text("console.queued")}</th></tr></thead>
        <tbody>
          @for(var row : check.rows())
            !{var isSkipped = row.objection() != null;}
            <tr><td>@template.outbox.recipient(visit = visit, mail = row.email(), name = row.name(), subject = row.subject())</td><td><span class="state ${isSkipped ? "off" : action.sends() ? "ok" : "bad"}">@template.outbox.icon(name = isSkipped || !action.sends() ? "x" : "ok")${words.text(isSkipped ? "check.skip" : "check." + action.word() + ".one")}</span>@if(isSkipped)<small>${row.objection()}</small>@elseif(row.copyAddress() != null)<small>${words.text("check.corrected", row.copyAddress())}</small>@endif</td><td class="num opt">${words.recent(row.email().enqueuedAt())}</td></tr>
          @endfor
      </tbody></table></section>
  @endif
  <form class="stack" method="post" action="${visit.link("/mails")}">@template.outbox.hidden(visit = visit)
    @if(confirmation != null)
      @template.outbox.fields(fields = confirmation.fields())
      @template.outbox.resend(visit = visit, summary = summary, leftOutKey = action.sends() ? "check.arrived" : "check.bounced")
      <label id="working" hidden>${words.text("check." + action.word() + ".running")}<progress></progress></label>
      <script src="${visit.link("/assets/bulk.js")}" defer></script>
    @endif
    <div class="line">
      @if(confirmation != null)<button class="${action.sends() ? "go" : "danger"}">${confirmation.button()}</button>@endif
      @if(check.linksToSuppressions())<a class="btn" href="${visit.link("/suppressions")}">${words.text("console.suppressions.open")}</a>@endif
      <a class="btn" href="${check.form().back()}">${words.text("check.back")}</a>
    </div>
  </form>
</div>
