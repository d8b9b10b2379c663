@param Page page
@param java.util.List<PassRow> passes
@param boolean editable = false
@if(!passes.isEmpty())
  <ul class="rows">
    @for(var pass : passes)
      <li>
        <div><strong>${pass.balance()}</strong><p class="soft small">${pass.terms()}</p></div>
        @if(!pass.active())
          <span class="state off small">@template.icon(name = "x")${page.text("pass.ended")}</span>
        @elseif(editable)
          <details>
            <summary class="btn small-btn">${page.text("pass.revoke")}</summary>
            <form method="post">
              <input type="hidden" name="pass" value="${pass.id()}">
              <button class="small-btn danger" name="action" value="revoke">${page.text("pass.revoke.confirm")}</button>
            </form>
          </details>
        @endif
      </li>
    @endfor
  </ul>
@endif
