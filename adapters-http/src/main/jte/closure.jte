@import dev.bookpost.application.studio.resource.Resources.Closed
@import dev.bookpost.http.studio.pages.settings.SettingsPages
@import dev.bookpost.http.studio.pages.settings.SettingsPages.Settings
@param Settings settings
@param Closed closed
!{var page = settings.form().page();}
<div>
  <strong>${settings.text(closed.closure())}</strong>
  <p class="soft small">${closed.closure().reason()}</p>
  @if(closed.bookings() > 0)
    <p class="small">
      <span class="state wait">@template.icon(name = "alert")${page.text("settings.closures.booked", closed.bookings())}</span><br>
      <a href="${page.base()}${SettingsPages.bookingsIn(closed)}">${page.text("settings.closures.look")}</a>
    </p>
  @endif
</div>
