/** Marks the label of an optional field. */
export function OptionalMark() {
  return (
    <span className="t3" style={{ fontWeight: "var(--fw-regular)" }}>
      {" "}
      optional
    </span>
  );
}
