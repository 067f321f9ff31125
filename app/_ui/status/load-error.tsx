import { Button } from "@mantine/core";
import { isNotFoundError } from "#app/_client/requests/api.ts";
import { Link } from "../controls/link.tsx";
import { ErrorPanel } from "./error-panel.tsx";

type Props = {
  /** "drill" */
  what: string;
  id: string;
  error: Error;
  onRetry: () => void;
  list: { href: string; words: string };
  /** The reason why nothing with this ID may exist. */
  gone: string;
  /** What still works. */
  goesOn: string;
};

/** Replaces the page of an item that doesn't exist or couldn't be loaded. */
export function LoadError({ what, id, error, onRetry, list, gone, goesOn }: Props) {
  return (
    <ErrorPanel
      title={isNotFoundError(error) ? `No ${what} with ID ${id}` : `Could not load the ${what}`}
      error={error}
      {...(isNotFoundError(error) ? {} : { onRetry })}
      actions={
        <Button size="xs" component={Link} href={list.href}>
          {list.words}
        </Button>
      }
    >
      {isNotFoundError(error) ? gone : goesOn}
    </ErrorPanel>
  );
}
