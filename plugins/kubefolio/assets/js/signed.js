/* Hold facts.json against the signature of the cluster: a token whose audience is the digest of the file. */
(() => {
  const verify = async (box) => {
    const read = async (file) => (await fetch(`../${file}`, { cache: "no-cache" })).arrayBuffer();
    const decode = (text) => Uint8Array.from(atob(text.replace(/-/g, "+").replace(/_/g, "/")), (one) => one.charCodeAt(0));
    const parse = (bytes) => JSON.parse(new TextDecoder().decode(bytes));
    if (!window.crypto?.subtle) return; /* only there with https */
    let isGood = false;
    try {
      const [facts, { statement, key }] = [await read("facts.json"), parse(await read("facts.signature.json"))];
      const [head, claims, signature] = statement.split(".");
      const hash = `SHA-${parse(decode(head)).alg.slice(2)}`;
      const form = key.kty === "EC" ? { name: "ECDSA", namedCurve: key.crv, hash } : { name: "RSASSA-PKCS1-v1_5", hash };
      const known = await crypto.subtle.importKey("jwk", key, form, false, ["verify"]);
      const signed = new TextEncoder().encode(`${head}.${claims}`);
      const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", facts));
      const name = `sha256:${Array.from(digest, (one) => one.toString(16).padStart(2, "0")).join("")}`;
      isGood = await crypto.subtle.verify(form, known, decode(signature), signed) && parse(decode(claims)).aud.includes(name);
    } catch { /* what can't be read isn't signed */ }
    const state = box.querySelector("strong");
    state.textContent = isGood ? box.dataset.good : box.dataset.bad;
    state.classList.toggle("kf-isbad", !isGood);
  };
  const start = () => document.querySelectorAll(".kf-signed").forEach(verify);
  if (typeof document$ === "undefined") start();
  else document$.subscribe(start); // Material's instant navigation
})();
