@import dev.bookpost.http.studio.pages.Page
@param Page page
@param String path
@param String label
@param String css = null
<a class="${css}" href="${page.base()}${path}" aria-current="${page.current(path)}">${label}</a>
