@import dev.bookpost.http.outbox.internal.bulk.BulkAction
@import dev.bookpost.http.outbox.internal.overview.LossLines
@import java.util.List
@param LossLines losses
!{var visit = losses.visit();}
!{var words = visit.words();}
!{var open = losses.summary().open();}
<section class="stack" id="causes"><div class="line"><h2>${words.text("console.causes")}</h2><span class="soft small end">${words.text("console.causes.open")}</span></div>
  <table>
    <thead><tr><th scope="col">${words.text("console.cause")}</th><th scope="col" class="num">${words.text("console.mails")}</th><th scope="col" class="opt">${words.text("console.latest")}</th>@if(visit.mayChange())<th scope="col"><span class="hide">${words.text("console.action")}</span></th>@endif</tr></thead>
    <tbody>
      @for(var group : open.undelivered())
        !{var key = group.cause().key();}
        <tr><td><a id="cause-${key}" href="${losses.linkTo(group.cause())}">${words.cause(group.cause())}</a></td><td class="num">${words.number(group.emails())}</td><td class="opt">${words.dayAndClock(group.latest())}</td>
          @if(visit.mayChange())
            <td class="num"><form class="line" method="post" action="${visit.link("/check")}">@template.outbox.hidden(visit = visit)<input type="hidden" name="cause" value="${key}">
              @for(var action : List.of(BulkAction.RESEND, BulkAction.DISMISS))
                !{var label = words.text("console." + action.word() + ".all");}
                <button class="small-btn" id="${action.formName()}-${key}" name="do" value="${action.formName()}-all" aria-label="${label}: ${words.cause(group.cause())}">${label}</button>
              @endfor
            </form></td>
          @endif
        </tr>
      @endfor
  </tbody></table>
  @if(open.isCut())<p class="soft">${words.text("console.undelivered.cut")}</p>@endif
</section>
