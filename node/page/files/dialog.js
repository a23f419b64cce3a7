// The dashboard's single dialog. It shows a menu of commands, a form that builds a command, or a command's output.
import {commandText, run} from './actions.js';
import {button, byId, h, options, show, small} from './dom.js';

/**
 * @typedef {import('./dom.js').Part} Part
 * @typedef {Record<string, string>} Values
 * @typedef {{name: string, label: string, value?: string, help?: string, required?: boolean, choices?: string[],
 *   suggestions?: string[], key?: string}} Field
 */

const dialog = /** @type {HTMLDialogElement} */ (byId('dialog'));

/** @param {string} title @param {Part[]} parts */
export function openDialog(title, ...parts) {
  dialog.close();
  show(dialog);
  show(dialog, h('div', {class: 'row'}, h('h2', {id: 'dialog-title', class: 'grow'}, title), button('Close', () => dialog.close())), ...parts);
  dialog.showModal();
}

/** @param {string} label @param {string[]} words */
export const commandButton = (label, ...words) => button(label, () => {
  dialog.close();
  return run(...words);
}, {title: commandText(words)});

/** @param {string[]} words */
export async function explain(...words) {
  openDialog(['Explained:', ...words].join(' '), h('pre', {tabindex: 0}, await run('explain', ...words)));
}

/** @param {Field} field */
const fieldOf = ({name, label, value, help, required, choices, suggestions, key = ''}) =>
  h('label', {key: key + name}, label,
      choices ? h('select', {name}, ...options(choices, value))
              : h('input', {name, value, required, autocomplete: 'off', list: suggestions && 'suggestions'}),
      suggestions && h('datalist', {id: 'suggestions', hidden: true}, ...options(suggestions)),
      help && small(help));

/** It stays open, with the reason, if the command fails.
 * @param {string} title @param {string} verb @param {(values: Values) => Field[]} fieldsOf
 * @param {(values: Values) => string[]} wordsOf */
export function openForm(title, verb, fieldsOf, wordsOf) {
  openDialog(title, h('form', {id: 'form'}, h('div', {id: 'fields'}), h('code', {id: 'preview'}),
      h('p', {id: 'refusal', class: 'bad', role: 'alert'}), h('button', {class: 'main'}, verb)));
  const form = /** @type {HTMLFormElement} */ (byId('form')), refusal = byId('refusal');
  const values = () => /** @type {Values} */ (Object.fromEntries(new FormData(form)));
  const refresh = form.oninput = form.onchange = () => {
    show(byId('fields'), ...fieldsOf(values()).map(fieldOf));
    show(byId('preview'), commandText(wordsOf(values())));
  };
  form.onsubmit = async (event) => {
    event.preventDefault();
    await run(...wordsOf(values())).catch((error) => {
      show(refusal, error.message);
      throw error;
    });
    if (form.isConnected) dialog.close();
  };
  refresh();
  /** @type {HTMLElement} */ (form.elements[0]).focus();
}
