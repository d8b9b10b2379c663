@import dev.bookpost.http.studio.pages.LinkPreview
@import dev.bookpost.http.studio.pages.Page
@import dev.bookpost.http.studio.pages.demo.DemoBar
@import gg.jte.Content
@param Page page
@param String title
@param Content content
@param boolean live = false
@param String script = null
@param boolean withHeader = true
@param LinkPreview preview = null
!{var hasHeader = withHeader && !page.isEmbedded();}
!{var base = page.base();}
!{var studio = page.letterhead();}
!{var width = page.isOfStudio() ? "wrap wide" : "wrap";}
<!doctype html>
<html lang="${page.texts().locale().getLanguage()}">
  <head>
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <title>${title}${studio.name().isEmpty() ? "" : " · " + studio.name()}</title>
    @if(preview != null)
      <meta property="og:type" content="website">
      <meta property="og:title" content="${preview.title()}">
      <meta property="og:url" content="${preview.url()}">
      @if(!studio.name().isEmpty())<meta property="og:site_name" content="${studio.name()}">@endif
      @if(!preview.description().isEmpty())<meta property="og:description" content="${preview.description()}">@endif
      @if(preview.image() != null)<meta property="og:image" content="${preview.image()}">@endif
    @endif
    <link rel="stylesheet" href="${base}/assets/css/reset.css">
    <link rel="stylesheet" href="${base}/assets/css/bookpost.css">
    <link rel="stylesheet" href="${base}/assets/css/brand.css?${studio.colour().code().substring(1)}">
    <link rel="icon" href="${page.logo()}">
    @if(page.tour() != null)
      <link rel="stylesheet" href="${base}/assets/css/demo.css">
    @endif
    @if(live || page.tour() != null)
      <meta name="htmx-config" content='{"includeIndicatorStyles": false}'>
      <script src="${base}/assets/htmx/dist/htmx.min.js" defer></script>
    @endif
    @if(script != null)
      <script src="${base}/assets/js/${script}" type="module"></script>
    @endif
  </head>
  <body>
    <svg hidden>
      @template.outbox.symbols()
      <symbol id="i-menu" viewBox="0 0 24 24"><path d="M4 6.5h16M4 12h16M4 17.5h16"/></symbol>
      <symbol id="i-pin" viewBox="0 0 24 24"><path d="M12 21.5s-7-6.2-7-11.5a7 7 0 0114 0c0 5.3-7 11.5-7 11.5z"/><circle cx="12" cy="10" r="2.5"/></symbol>
      <symbol id="i-plus" viewBox="0 0 24 24"><path d="M12 5v14M5 12h14"/></symbol>
      <symbol id="i-right" viewBox="0 0 24 24"><path d="M9.5 6l6 6-6 6"/></symbol>
      <symbol id="i-cal" viewBox="0 0 24 24"><rect x="3" y="5" width="18" height="16" rx="3"/><path d="M3 10h18M8 2.5V6m8-3.5V6"/></symbol>
    </svg>
    @if(!page.isEmbedded())<a class="skip" href="#main">${page.text("skip")}</a>@endif
    @if(page.tour() != null)@template.demobar(bar = DemoBar.of(page, page.path()))@endif
    @if(hasHeader)
    <header class="${page.isOfStudio() && !page.consoleOnly() ? "top staff" : "top"}"><div class="${width}">
        <a class="brand" href="${base}${page.isOfStudio() ? "/studio/day" : "/"}"><img src="${page.logo()}" alt="${studio.name().isEmpty() ? page.text("back.home") : ""}" width="32" height="32"><span>${studio.name()}</span></a>
        @if(page.isOfStudio() && !page.consoleOnly())
          @template.staffnav(page = page)
        @else
        <nav aria-label="${page.text("nav")}">
          @if(page.consoleOnly())
            <a href="${base}/console" aria-current="${page.current("/console")}">${page.text("nav.console")}</a>
          @else
          <a class="opt" href="${base}/" aria-current="${page.path().equals("/") ? "page" : page.current("/resources")}">${page.text("nav.book")}</a>
          @if(page.isForStaff())
            <a href="${base}/studio/day">${page.text("nav.studio")}</a>
          @endif
          @if(page.member().isPresent())
            <a href="${base}/bookings" aria-current="${page.current("/bookings")}">${page.text("nav.bookings")}</a>
          @else
            <a href="${base}/sign-in" aria-current="${page.current("/sign-in")}">${page.text("nav.sign-in")}</a>
          @endif
          @endif
        </nav>
        @template.usermenu(page = page)
        @endif
    </div></header>
    @endif
    <main id="main" class="${width}">
      @if(page.isOfStudio())
        !{var outage = page.reach().outage();}
        <div id="outage">@if(outage.isPresent())<p class="outage bad"><span class="state">@template.icon(name = "alert")${outage.get()}</span> <a id="outage-link" href="${base}/console">${page.text("outage.open")}</a></p>@endif</div>
      @endif
      ${content}
    </main>
    @if(hasHeader)
    <footer class="foot"><div class="${width} line"><span>${studio.address()}</span><span>@template.phone(number = studio.phone())</span>
      @if(page.isOfStudio() && !page.consoleOnly())
        <a href="${base}/account">${page.member().get().name()}</a>
      @endif
      @if(page.studio().privacyUrl() != null)
        <a href="${page.studio().privacyUrl()}">${page.text("privacy")}</a>
      @endif
      @template.otherlanguage(page = page, css = "end")</div></footer>
    @endif
  </body>
</html>
