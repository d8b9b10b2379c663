@import dev.bookpost.http.studio.pages.console.ServiceConsole.Frame
@param Frame frame
@template.layout(page = frame.page(), title = frame.title(), live = frame.isLive(), script = frame.isLive() ? "live.js" : null, content = @`
  $unsafe{frame.content()}
`)
