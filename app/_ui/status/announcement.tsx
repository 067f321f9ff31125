/** Announces a state to screen readers: progress politely, the result at once. */
export function Announcement({ goesOn, words }: { goesOn: boolean; words: string }) {
  return (
    <>
      <p className="sr-only" role="status" aria-live="polite">
        {goesOn ? words : ""}
      </p>
      <p className="sr-only" role="alert">
        {goesOn ? "" : words}
      </p>
    </>
  );
}
