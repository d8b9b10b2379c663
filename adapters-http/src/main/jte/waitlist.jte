@import dev.bookpost.application.studio.waitlist.Waitlists.WaitingMember
@import dev.bookpost.http.studio.pages.Page
@param Page page
@param java.util.List<WaitingMember> waiting
@param boolean byName = false
@if(!waiting.isEmpty())
  !{var obstacles = page.whySkipped(waiting);}
  <section class="stack">
    <h2>${page.text("waitlist")}</h2>
    <ul class="rows">
      @for(var row : waiting)
        !{var entry = row.entry();}
        !{var when = page.times(row.resource().rules().zone()).near(entry.slot().start(), page.now());}
        <li>
          <div>
            @if(byName)
              <a class="name" href="${page.link(row.member())}">${page.name(row.member())}</a>
            @else
              <strong>${page.text(row.resource().name())}</strong>
            @endif
            <p class="soft small">${page.join(when, page.text("waitlist.position", entry.position()))}</p>
            !{var skipped = obstacles.get(entry.id());}
            @if(skipped != null)<p class="state wait small">@template.icon(name = "alert")${page.text("waitlist.skipped." + skipped)}</p>@endif
            @if(byName && !row.member().hasEmail())<p class="soft small">${page.text("group.noEmail")}<br>@template.phone(number = row.member().phone())</p>@endif
          </div>
          @if(page.runsDesk() || !page.isForStaff())
            <form method="post">
              <input type="hidden" name="entry" value="${entry.id().toString()}">
              <button class="small-btn" name="action" value="leave">${page.text("waitlist.leave")}</button>
            </form>
          @endif
        </li>
      @endfor
    </ul>
  </section>
@endif
