@import dev.bookpost.http.studio.pages.Page
@import java.time.Instant
@param Page page
@param Instant start
!{var times = page.times(page.studio().zone());}
<a class="back" href="${page.base()}/studio/day?day=${start.atZone(times.zone()).toLocalDate().toString()}">@template.icon(name = "left")${times.day(start)}</a>
