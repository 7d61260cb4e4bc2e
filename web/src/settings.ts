// The fields for the property, the fairness and other options.
import { byId, element } from "./dom";
import type { Project, Settings } from "./project";

const fields = {
  property: byId("property", HTMLSelectElement),
  formula: byId("formula", HTMLInputElement),
  fairness: byId("fairness", HTMLSelectElement),
  options: byId("options", HTMLInputElement),
};

/** A chosen property stays in the menu even if the model has lost it, so that no other is checked in its place. */
export function showProperties({ files, settings }: Project, claims: string[]): void {
  const isDve = /\.dve$/i.test(files[0].name);
  const choices = new Map([
    ["", "all in the model"],
    ["--property safety", "safety only"],
    ...claims.map(name => [`--claim ${name}`, `claim ${name}`] as const),
    ["ltl", "an LTL formula…"],
    ...isDve ? [["--property deadlock", "no deadlock"] as const]
      : [["--property acceptance", "no acceptance cycle"] as const, ["--property progress", "no non-progress cycle"] as const],
  ]);
  if (!choices.has(settings.property)) choices.set(settings.property, settings.property.replace("--", ""));
  if ([...fields.property.options].map(option => option.value).join() !== [...choices.keys()].join())
    fields.property.replaceChildren(...[...choices].map(([value, text]) => element("option", { value }, text)));
  fields.property.value = settings.property;
}

function fitFields(): void {
  byId("formula-field", HTMLElement).hidden = fields.property.value !== "ltl";
  fields.options.parentElement?.classList.toggle("long", fields.options.value.length > 15);
}

export function showSettings(project: Project): void {
  showProperties(project, []);
  for (const key of ["formula", "fairness", "options"] as const) fields[key].value = project.settings[key];
  fitFields();
}

export function watchSettings(onChange: (settings: Settings, isTyped: boolean) => void): void {
  const { property, formula, fairness, options } = fields;
  for (const field of Object.values(fields))
    field.oninput = () => {
      fitFields();
      onChange({ property: property.value, formula: formula.value, fairness: fairness.value, options: options.value },
        field instanceof HTMLInputElement);
    };
}
