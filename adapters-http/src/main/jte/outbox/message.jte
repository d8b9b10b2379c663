@import dev.bookpost.http.outbox.console.inbox.MessageFacts
@import dev.bookpost.http.outbox.console.visit.Words
@param Words words
@param MessageFacts facts
@param String downloads
<%-- The attachments are links if there is a path to download them from. --%>
<dl class="facts" id="message">
  @for(var header : facts.headers().entrySet())
    <div><dt>${words.text("console.inbox." + header.getKey())}</dt><dd>${header.getValue()}</dd></div>
  @endfor
  <div><dt>${words.text("console.inbox.attachments")}</dt>
    @for(var file : facts.files())
      <dd>@if(downloads == null)${file.name()}@else<a href="${downloads}/${file.number()}">${file.name()}</a>@endif <span class="soft small">${words.size(file.bytes())}</span></dd>
    @else
      <dd class="soft">${words.text("console.inbox.attachments.none")}</dd>
    @endfor
  </div>
</dl>
