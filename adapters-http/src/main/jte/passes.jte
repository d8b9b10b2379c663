@import dev.bookpost.http.studio.pages.Page
@import dev.bookpost.http.studio.pages.PassRow
@import gg.jte.Content
@import java.util.function.Function
@param Page page
@param java.util.List<PassRow> passes
@param Function<PassRow, Content> actions = null
@if(!passes.isEmpty())
  <ul class="rows passes">
    @for(var pass : passes)
      <li id="pass-${pass.id()}">
        <div>
          <strong class="${pass.active() ? null : "soft"}">${pass.balance()}</strong><p class="soft small">${pass.terms()}</p>
        </div>
        @if(actions != null)${actions.apply(pass)}@endif
      </li>
    @endfor
  </ul>
@endif
