@import dev.bookpost.domain.studio.booking.Resource
@import dev.bookpost.domain.studio.time.Slot
@import dev.bookpost.http.studio.pages.Page
@import dev.bookpost.http.studio.pages.booking.CourseView
@import gg.jte.Content
@param Page page
@param Resource resource
@param Slot slot
@param boolean gone = false
@param Content content = null
!{var times = page.times(resource.rules().zone());}
!{var home = page.atHome(times, slot.start());}
!{var details = page.join(times.belowHeadline(slot.start(), page.now()), page.text(resource.location()));}
!{var course = CourseView.of(page, resource, slot);}
<div class="panel stack tight">
  <p><strong>${page.text(resource.name())}</strong></p>
  <p class="${gone ? "time was" : "time"}">${times.headline(slot.start(), page.now())}<br>${times.span(slot)}</p>
  @if(course.isPresent())<p><strong>${course.get().position()}</strong></p>@endif
  @if(!details.isEmpty())<p class="soft">${details}</p>@endif
  @if(home.isPresent())
    <p class="soft">${page.text("elsewhere", home.get().place())}: ${home.get().dayAndSpan(slot)}</p>
  @endif
  ${content}
</div>
