@import dev.bookpost.http.studio.pages.TextPart
@param String text
@param String css = ""
<%-- This stays on one line, because the paragraph shows its line breaks. --%>
@if(!text.isEmpty())<p class="description ${css}">@for(var part : TextPart.split(text))@if(part.isLink())<a href="${part.text()}" target="_blank" rel="noopener">${part.text()}</a>@else${part.text()}@endif@endfor</p>@endif
