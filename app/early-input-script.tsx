// The page is readable before its scripts are loaded. Repeats clicks and input from that time afterwards; links work
// without scripts. Sets text with the native setter, because React ignores input that doesn't change the value it knows.
const script = `(()=>{
const isText=e=>e.closest("textarea,input:not([type=checkbox],[type=radio])")!==null;
const texts=new Map();
let clicked=null;
const keepText=({target})=>{if(isText(target))texts.set(target,target.value)};
const keepClick=e=>{if(isText(e.target)||e.target.closest("a[href]"))return;clicked=e.target;e.preventDefault();e.stopImmediatePropagation()};
const keepSubmit=e=>{clicked=e.target.querySelector("[type=submit]");e.preventDefault();e.stopImmediatePropagation()};
const type=(field,text)=>{
  field.value=text+" ";
  Object.getOwnPropertyDescriptor(Object.getPrototypeOf(field),"value").set.call(field,text);
  field.dispatchEvent(new Event("input",{bubbles:true}))
};
addEventListener("input",keepText,true);
addEventListener("click",keepClick,true);
addEventListener("submit",keepSubmit,true);
addEventListener("snapkeep:awake",()=>{
  removeEventListener("input",keepText,true);
  removeEventListener("click",keepClick,true);
  removeEventListener("submit",keepSubmit,true);
  texts.forEach((text,field)=>field.isConnected&&type(field,text));
  if(clicked?.isConnected)clicked.dispatchEvent(new MouseEvent("click",{bubbles:true,cancelable:true}))
},{once:true})
})()`;

export function EarlyInputScript({ nonce }: { nonce: string | undefined }) {
  // biome-ignore lint/security/noDangerouslySetInnerHtml: the text is a constant of this file.
  return <script nonce={nonce} suppressHydrationWarning dangerouslySetInnerHTML={{ __html: script }} />;
}
