<!-- Three replicas: the leader, a follower that is in sync, and one that lags. public/icon.svg has the same shapes. -->
<svg width="28" height="28" aria-hidden="true">
  <rect width="28" height="28" rx="8" fill="var(--ink)" />
  <rect x="5" y="6" width="18" height="4" rx="2" fill="var(--on-ink)" />
  <rect x="5" y="12" width="18" height="4" rx="2" fill="var(--ok-mark)" />
  <rect x="5" y="18" width="10" height="4" rx="2" fill="var(--warn-mark)" />
</svg>
