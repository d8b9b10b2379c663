@import dev.bookpost.http.outbox.console.overview.LossTasks
@import java.util.List
@param LossTasks tasks
@param List<LossTasks.Task> rows
!{var visit = tasks.visit();}
!{var words = visit.words();}
<table class="causes">
  <thead><tr><th scope="col">${words.text("console." + rows.getFirst().field())}</th><th scope="col" class="num">${words.text("console.mails")}</th><th scope="col" class="opt">${words.text("console.latest")}</th><th scope="col">${words.text("console.deadline.title")}</th><th scope="col"><span class="hide">${words.text("console.action")}</span></th></tr></thead>
  <tbody>
    @for(var task : rows)
      <tr><td><a id="${task.elementId()}" href="${visit.link("/mails")}${task.queryString()}">${task.name()}</a>@if(task.possibleArrivals() > 0)<small class="warn">${words.text("console.arrived", words.number(task.possibleArrivals()))}</small>@endif@for(String reply : task.replies())<small class="note">${reply}</small>@endfor</td><td class="num">${words.number(task.emails())}</td><td class="opt">${words.dayAndClock(task.latest())}</td>
        <td class="small">${tasks.timeLeft(task)}@if(task.mayNeedUnblocking()) ${words.text("console.deadline.suppressed")}@endif</td>
        <td><div class="line">
          @if(!task.mayBeResent())<a class="btn small-btn" id="export-${task.elementId()}" href="${visit.link("/export")}${task.queryString()}" aria-label="${words.text("console.export")}: ${task.name()}">${words.text("console.export")}</a>@endif
          @if(visit.mayChange())
            @for(var action : task.actions())
              !{var label = words.text("console." + action.word() + ".all");}
              <form method="post" action="${visit.link("/check")}">@template.outbox.hidden(visit = visit)<input type="hidden" name="do" value="${action.formName()}-all"><button class="small-btn" id="${action.formName()}-${task.key()}" name="${task.field()}" value="${task.key()}" aria-label="${label}: ${task.name()}">${label}</button></form>
            @endfor
          @endif
        </div></td>
      </tr>
    @endfor
</tbody></table>
