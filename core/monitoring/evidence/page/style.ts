import { markAsSafeHtml } from "./markup.ts";

const font = `Inter,"Segoe UI",Helvetica,Arial,sans-serif`;

/** A backslash and a code make each character of a name harmless, in CSS and in HTML. */
const toCssString = (text: string): string =>
  `"${text.replace(/[^\w ,]/gu, (character) => `\\${character.codePointAt(0)?.toString(16)} `)}"`;

/** No result depends only on color, so the report also reads in black and white. @param footer on each printed page. */
export const renderStyle = (footer: string) =>
  markAsSafeHtml(`
:root{--text:#13171E;--text-2:#454E5C;--text-3:#5F6877;--line:#E3E6EB;--line-strong:#CBD0D8;--good:#0E6A3B;--good-solid:#1E9A59;--bad:#B3221D;--bad-soft:#FDEBEA;--idle:#7E8896}
*{box-sizing:border-box}html{background:#F5F6F8}
body{margin:0;color:var(--text);font:12px/17px ${font};overflow-wrap:break-word}
.sheet{max-width:794px;margin:20px auto;padding:52px 56px;background:#fff;border:1px solid var(--line);border-radius:8px}
h1,h2,h3,h4,p,ul,dl,dd{margin:0}h1,h2,h3,h4,b{font-weight:620}h1{font-size:20px;line-height:28px}
h2{font-size:14px;margin:24px 0 4px}h2:first-child{margin-top:0}h3{font-size:12px}h4{margin:8px 0 0;font-size:11px}h2,h3,h4{break-after:avoid}
code{font:11px "JetBrains Mono",ui-monospace,Menlo,Consolas,monospace;overflow-wrap:anywhere}
.n,small{color:var(--text-3);font-size:11px;line-height:15px;font-weight:400}h2 small{margin-left:6px}:is(td,dd) small{display:block}.end h2:first-child{margin-top:24px}.rest p.n{margin-top:6px}
.bad{color:var(--bad);font-weight:620}.w{white-space:nowrap}.lines{white-space:pre-wrap}
.i{width:16px;height:16px;flex:none;fill:none;stroke:currentColor;stroke-width:1.9;stroke-linecap:round;stroke-linejoin:round}
table{width:100%;border-collapse:collapse}th,td{padding:5px 12px 5px 0;text-align:left;vertical-align:top;border-bottom:1px solid var(--line)}:is(th,td):last-child{padding-right:0}
.t{overflow-x:auto}.t td{max-width:420px}
thead th{color:var(--text-3);font-size:11px;line-height:14px;font-weight:400;vertical-align:bottom;border-color:var(--line-strong)}tr,.facts,.strip,.end{break-inside:avoid}
.scope{color:var(--text-2);font-size:13px;line-height:20px}
.verdict{display:flex;gap:12px;align-items:center;margin:16px 0 10px;padding:11px 16px;border:1px solid var(--line-strong);border-radius:8px;background:#F5F6F8;font-size:13px;line-height:18px}
.verdict .i{width:28px;height:28px}.verdict b{display:block;font-size:16px;line-height:22px}.verdict p{min-width:0}
.verdict.exception{background:var(--bad-soft);border-color:#F2BFBC}.verdict.met{background:#E5F5EC;border-color:#B3DFC5}.exception>.i,.st.exception{color:var(--bad)}.met>.i{color:var(--good)}
.checks td{padding-block:6px}.checks td:first-child{width:104px}.checks b{display:block;font-size:13px;color:var(--text)}.checks td:nth-child(2){color:var(--text-2);padding-right:16px;overflow-wrap:anywhere}
.checks :is(td,th):nth-child(n+3){width:1%;padding-right:10px;color:var(--text-3);font-size:11px;white-space:nowrap}.checks :is(td,th):last-child{padding-right:0}
.checks th:nth-child(4){white-space:normal}.st{display:flex;gap:5px;color:var(--text-2);white-space:nowrap}.st.exception,.st.review{font-weight:620}
.lane{display:grid;grid-template-columns:94px minmax(0,1fr) 132px;gap:0 10px;align-items:center;height:18px;color:var(--text-2);font-size:11px}.lane>svg{width:100%;height:15px;overflow:visible}.lane>span{white-space:nowrap}
.strip{margin-top:6px}.axis{margin-top:18px}.axis h2{margin:0;color:var(--text)}.axis line{stroke:var(--line-strong)}svg text{font-size:11px;fill:var(--text-3)}
.g{fill:var(--good-solid)}.x{fill:var(--bad-soft);stroke:var(--bad);stroke-width:1.5}svg .xt{fill:var(--bad);font-weight:620}.xl{stroke:var(--bad);stroke-width:1.5;fill:none}
.u{fill:#fff;stroke:var(--idle);stroke-dasharray:2 2}.o{fill:var(--idle)}.f{stroke:var(--idle);stroke-width:2;stroke-dasharray:1 3}.p{fill:var(--good);stroke:#fff}.d{fill:var(--text)}
.key{display:flex;flex-wrap:wrap;gap:2px 14px;margin-top:8px;color:var(--text-3);font-size:11px}.key>span{display:flex;gap:5px;align-items:center}.key>span>svg{width:14px;height:15px;overflow:visible}
.facts{display:grid;grid-template-columns:124px minmax(0,1fr);border-top:1px solid var(--line-strong)}.facts>*{padding:3px 0;border-bottom:1px solid var(--line)}.facts dt{color:var(--text-3)}
.dc h3{margin:14px 0 3px;font-size:13px}.notes{padding-left:16px;color:var(--text-2)}.notes li{margin-top:2px}.first h2.near{margin-top:16px}
.sign{display:grid;grid-template-columns:1fr 1fr;gap:24px}.sign p{margin-top:44px;padding-top:4px;border-top:1px solid var(--text);color:var(--text-3)}
@media screen and (max-width:700px){.sheet{margin:0 0 12px;padding:16px 12px;border-radius:0}.t table{min-width:620px}.facts{grid-template-columns:92px minmax(0,1fr)}
.lane{grid-template-columns:88px minmax(0,1fr);height:auto}.lane>:nth-child(3){grid-column:2;margin-bottom:4px}.xt,.minor{display:none}
.checks thead{display:none}.checks tr{display:flex;flex-wrap:wrap;padding:8px 0;border-bottom:1px solid var(--line)}.checks tr td:nth-child(n){padding:0 10px 0 0;border:0;width:auto}.checks tr td:nth-child(-n+2){width:100%}.checks td[data-c]::before{content:attr(data-c) " "}}
@page{size:A4;margin:14mm 15mm 16mm;@bottom-left{content:${toCssString(footer)};font:9px ${font};color:#5F6877}@bottom-right{content:"Page " counter(page) " of " counter(pages);font:9px ${font};color:#5F6877}}
@media print{:root{--bad:#8F1B17;--bad-soft:#fff;--text-2:#2B323D;--text-3:#454E5C}html{background:none}body{font-size:11px;line-height:15px}.sheet{max-width:none;margin:0;padding:0;border:0}.t{overflow:visible}
.first{break-after:page}.verdict.verdict{margin:10px 1px 4px;padding-block:7px;border:1.5px solid var(--text-2);background:none}.verdict.exception{border-color:var(--bad)}.verdict.met{border-color:var(--good)}
h1{font-size:17px;line-height:22px}.checks td{padding-block:3px}.checks b{font-size:12px}.first .axis,.first h2.near{margin-top:10px}.rest h2{margin-top:16px}.facts>*{padding-block:2px}.rest :is(th,td){padding-block:3px}}
`);

/** The icon of each result, by its name. */
export const iconSymbols =
  markAsSafeHtml(`<svg width="0" height="0" style="position:absolute" aria-hidden="true">
<symbol id="met" viewBox="0 0 24 24"><circle cx="12" cy="12" r="9"/><path d="m8.5 12 2.5 2.5 4.5-5"/></symbol>
<symbol id="exception" viewBox="0 0 24 24"><circle cx="12" cy="12" r="10" fill="currentColor" stroke="none"/><path d="m8.5 8.5 7 7m0-7-7 7" stroke="#fff" stroke-width="2.2"/></symbol>
<symbol id="review" viewBox="0 0 24 24"><path d="M12 3 22 20H2zm0 7v4m0 3v.1"/></symbol>
<symbol id="unknown" viewBox="0 0 24 24"><circle cx="12" cy="12" r="9" stroke-dasharray="3.2 3.87"/></symbol>
<symbol id="not-needed" viewBox="0 0 24 24"><circle cx="12" cy="12" r="9"/><path d="M8.5 12h7"/></symbol>
</svg>`);
