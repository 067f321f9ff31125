import css from "./rehearsal-banner.module.css";

/** Above every page of a rehearsal, which otherwise looks exactly like production. */
export function RehearsalBanner() {
  return (
    <aside className={css.banner} aria-label="Rehearsal">
      <b>This is a rehearsal.</b> No schedules run. Nothing is sent.
      <span className={css.more}> Destinations and Consul are read-only.</span>
    </aside>
  );
}
