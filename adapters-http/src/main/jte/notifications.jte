@import dev.bookpost.domain.studio.notice.NotificationTopic
@import dev.bookpost.http.studio.pages.settings.NotificationsPage
@param NotificationsPage.View view
!{var page = view.form().page();}
@template.screen(form = view.form(), title = page.text("notifications"), content = @`
  <form class="stack" method="post">
    @template.seen(form = view.form(), saved = view.saved())
    <p>${page.text("notifications.text", view.staff().emailText())}</p>
    @for(var topic : NotificationTopic.values())
      <label class="check">
        <input type="checkbox" name="topics" value="${topic}" checked="${view.isTicked(topic)}">
        ${page.text("notifications." + topic)}
      </label>
    @endfor
    <div><button class="go">${page.text("texts.save")}</button></div>
  </form>
`)
