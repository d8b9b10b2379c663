@import dev.bookpost.domain.outbox.ProviderStatus
@import dev.bookpost.domain.outbox.RelayState
@import dev.bookpost.http.outbox.console.visit.Words
@import java.util.List
@param Words words
@param List<ProviderStatus> providers
<section class="stack" id="providers"><h2>${words.text("providers")}</h2>
  <ul class="rows">
    @for(var provider : providers)
      !{var unused = provider.state() == RelayState.UNKNOWN;}
      !{var up = provider.state().isUp();}
      <li>
        <div class="stack tight">
          <p><strong>${words.text(provider.fallback() ? "providers.fallback" : "providers.primary", provider.name())}</strong>@if(provider.active() && up) · ${words.text("providers.active")}@endif</p>
          <p class="state ${unused ? "off" : up ? "ok" : "bad"}">@template.outbox.icon(name = unused ? "clock" : up ? "ok" : "alert")${words.text("providers." + provider.state(), words.recent(provider.since()))}</p>
          @if(provider.lastError() != null)<pre>${provider.lastError()}</pre>@endif
        </div>
      </li>
    @endfor
  </ul>
</section>
