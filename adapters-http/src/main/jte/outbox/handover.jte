@import dev.bookpost.http.outbox.console.overview.HandOverPage
@param HandOverPage page
!{var visit = page.visit();}
!{var words = visit.words();}
!{var origin = page.origin();}
<div class="stack loose">
  @template.outbox.nav(visit = visit, current = "")
  <form class="panel stack" method="post" action="${visit.link("/hand-over")}">@template.outbox.hidden(visit = visit)
    @if(origin == null)
      <h1>${words.text("origin.none")}</h1>
    @else
      <h1>${words.text("origin.question")}</h1>
      <p>${words.text("origin.from", words.number(origin.emails()), origin.emails())}</p>
      <pre>${origin.description()}</pre>
      <input type="hidden" name="from" value="${origin.id()}">
      @if(page.senders().isEmpty())
        <p>${words.text("origin.noSender")}</p>
      @else
        <fieldset class="stack"><legend>${words.text("origin.to")}</legend>
          @for(var sender : page.senders())
            <label class="check"><input type="radio" name="to" value="${sender.origin().id()}" required checked="${page.senders().size() == 1}"><span>${sender.description()}@if(page.warning(sender).isPresent())<br><strong>${words.text(page.warning(sender).get())}</strong>@endif</span></label>
          @endfor
        </fieldset>
        <p>${words.text("origin.effect")}</p>
      @endif
    @endif
    <div class="line">
      @if(origin != null && !page.senders().isEmpty() && visit.mayChange())<button class="go" id="hand-over">${words.text("origin.confirm")}</button>@endif
      <a class="btn" href="${visit.home()}">${words.text("check.back")}</a>
    </div>
  </form>
</div>
