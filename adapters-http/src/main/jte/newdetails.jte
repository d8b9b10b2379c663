@import dev.bookpost.http.studio.pages.Page
@param Page page
@param java.util.UUID resourceId = null
@param String action
@param boolean explained = false
!{var offer = page.reach().newDetails(resourceId);}
@if(offer.members() > 0 && page.isForOperator())
  <form class="panel wait stack" method="post" action="${page.base()}${action}">
    <h2>${page.join(offer.topics().stream().map(topic -> page.text("news." + topic)).toArray(String[]::new))}</h2>
    <p>${page.text("details.text", offer.members())}@if(!explained) ${page.text("untold.text")}@endif</p>
    @template.unreachablelist(page = page, members = offer.unreachable())
    <div class="line"><button name="send" value="1">${page.text("details.send")}</button><button class="plain">${page.text("details.skip")}</button></div>
  </form>
@endif
