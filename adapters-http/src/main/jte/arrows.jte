@param String previous
@param String previousLabel
@param String next
@param String nextLabel
<a class="btn small-btn" href="${previous}" aria-label="${previousLabel}">@template.icon(name = "left")</a>
<a class="btn small-btn" href="${next}" aria-label="${nextLabel}">@template.icon(name = "right")</a>
