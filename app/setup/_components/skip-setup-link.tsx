import { Link } from "#app/_ui/controls/link.tsx";

/** From step 2 on everything can be done later in the console. */
export function SkipSetupLink() {
  return (
    <Link href="/" className="link fs12">
      Skip setup
    </Link>
  );
}
