@import dev.bookpost.application.studio.demo.Progress
@import dev.bookpost.http.studio.pages.Page
@param Page page
@param Progress progress
@if(progress != null && progress.email() != null)
  <p class="demo-facts">
    <span>${page.text("tour.state", page.text("mail.state." + progress.email().state()))}</span>
    @if(progress.step().isFailure())<span>${page.text("tour.attempts", progress.email().attempts())}</span>@endif
    <span>${page.text("tour.copies", progress.copies())}</span>
  </p>
@endif
