import { IconCloud } from "@tabler/icons-react";

/** Marks a snapshot without a local archive. Opening it downloads the archive first. */
export function RemoteArchiveMark() {
  const words = "The archive is stored only at its destinations. It is downloaded when needed.";
  return (
    <span title={words} className="t3">
      <IconCloud size={14} role="img" aria-label={words} style={{ verticalAlign: -2 }} />
    </span>
  );
}
