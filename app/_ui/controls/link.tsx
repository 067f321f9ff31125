"use client";
import NextLink from "next/link";
import { type ComponentProps, useState } from "react";

/**
 * A link that prefetches its page on hover and focus. Next.js would prefetch all visible links: a dozen mostly useless
 * requests per page.
 */
export function Link({
  prefetch,
  onPointerEnter,
  onFocus,
  ...rest
}: ComponentProps<typeof NextLink>): React.ReactNode {
  const [isMeant, setIsMeant] = useState(false);
  return (
    <NextLink
      {...rest}
      prefetch={prefetch ?? (isMeant ? null : false)}
      onPointerEnter={(event) => {
        setIsMeant(true);
        onPointerEnter?.(event);
      }}
      onFocus={(event) => {
        setIsMeant(true);
        onFocus?.(event);
      }}
    />
  );
}
