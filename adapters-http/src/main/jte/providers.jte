@import dev.bookpost.domain.outbox.ProviderStatus
@import dev.bookpost.domain.outbox.RelayState
@import dev.bookpost.http.pages.Page
@import java.util.List
@param Page page
@param List<ProviderStatus> providers
<section class="stack" id="providers"><h2>${page.text("providers")}</h2>
  <ul class="rows">
    @for(var provider : providers)
      !{var unused = provider.state() == RelayState.UNKNOWN;}
      !{var up = provider.state().isUp();}
      <li>
        <div class="stack tight">
          <p><strong>${page.text(provider.fallback() ? "providers.fallback" : "providers.primary", provider.name())}</strong>@if(provider.active() && up) · ${page.text("providers.active")}@endif</p>
          <p class="state ${unused ? "off" : up ? "ok" : "bad"}">@template.icon(name = unused ? "clock" : up ? "ok" : "alert")${page.text("providers." + provider.state(), page.times(page.studio().zone()).recent(provider.since(), page.now()))}</p>
          @if(provider.lastError() != null)<pre>${provider.lastError()}</pre>@endif
        </div>
      </li>
    @endfor
  </ul>
</section>
