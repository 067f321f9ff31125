import { Button } from "@mantine/core";
import { IconBellOff } from "@tabler/icons-react";
import { Link } from "#app/_ui/controls/link.tsx";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";

/** Leads to the alerts that the overview leaves out. */
export function SilencedLink({ count }: { count: number }) {
  if (count === 0) return null;
  return (
    <Button component={Link} href="/alerts" variant="ghost" leftSection={<IconBellOff aria-hidden />}>
      {formatCountWithNoun(count, "silenced alert")}
    </Button>
  );
}
