@import dev.bookpost.http.studio.pages.Page
@param Page page
!{var member = page.member().get();}
<div class="line"><span>@template.icon(name = "user")</span><div><strong>${member.name()}</strong><br><span class="soft small">${member.email().value()}</span></div><button class="plain small end" name="other" value="1">${page.text("book.not.you")}</button></div>
