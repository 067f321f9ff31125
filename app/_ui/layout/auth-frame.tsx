import { headers } from "next/headers";
import type { ReactNode } from "react";
import { fullVersion } from "#app/_server/release.ts";
import css from "./auth-frame.module.css";
import { BrandMark } from "./brand.tsx";

type Props = { children: ReactNode; foot?: ReactNode; compact?: boolean };

/** The layout of the sign-in and setup pages, with the name of this Snapkeep below. */
export async function AuthFrame({ children, foot, compact = false }: Props) {
  const host = (await headers()).get("host") ?? "";
  return (
    <main className={css.center}>
      <div className={compact ? css.spaceSmall : css.space} />
      {children}
      <footer className={css.foot}>
        <span>Snapkeep {fullVersion}</span>
        <span>{host}</span>
        {foot}
      </footer>
    </main>
  );
}

export function Brand() {
  return (
    <div className={css.brand}>
      <BrandMark size={26} />
      Snapkeep
    </div>
  );
}

export const authCard: string = css.card ?? "";
