// Word files from records and lists, and their templates.
import { at, type Schemas, type Transport } from '../../../base/api/calls'
import type { Search, Values } from '../../../base/api/types'

export type WordFile = Schemas['WordFile']
export type WordTemplate = Schemas['WordTemplate']
export type WordUploaded = Schemas['WordUploaded']
export type WordFindings = Schemas['WordFindings']
export type WordHolder = Schemas['WordHolder']
export type WordPlaceholder = Schemas['WordPlaceholder']

/** What a Word file is made from: a saved record, unsaved values, both, or else a list. */
export type WordSource = {
  collection: string
  record?: string | undefined
  /** They stand in place of the record's own. */
  values?: Values | undefined
  search?: Search | undefined
  /** The list includes its restricted records. */
  restricted?: boolean | undefined
  /** Without it, the node chooses the template that fits best. */
  template?: string | undefined
}

export const templatesCalls = ({ client, run }: Transport) => {
  const file = ({ collection: c, record: id, ...rest }: WordSource, kind: '' | '/preview', signal?: AbortSignal) => {
    const options = { body: rest as Schemas['WordRequest'], signal: signal ?? null }
    return id === undefined
      ? run(client.POST(`/api/v0/collections/{c}/word${kind}`, { ...at({ c }), ...options }))
      : run(client.POST(`/api/v0/collections/{c}/records/{id}/word${kind}`, { ...at({ c, id }), ...options }))
  }
  return {
    wordFile: (source: WordSource) => file(source, ''),
    wordPreview: (source: WordSource, signal?: AbortSignal) => file(source, '/preview', signal),
    wordOffered: (register: string) =>
      run<WordTemplate[]>(client.GET('/api/v0/word/registers/{register}/templates', at({ register }))),
    wordTemplate: (register: string, template: string) =>
      run(client.GET('/api/v0/word/registers/{register}/templates/{template}', at({ register, template }))),
    wordPlaceholders: (register: string) =>
      run<WordPlaceholder[]>(client.GET('/api/v0/word/registers/{register}/placeholders', at({ register }))),
    tryWordTemplate: (register: string, body: Schemas['WordTrial']) =>
      run(client.POST('/api/v0/word/registers/{register}/try', { ...at({ register }), body })),
    wordUploaded: () => run<WordUploaded[]>(client.GET('/api/v0/word/templates')),
    saveWordTemplate: (body: Schemas['WordUpload']) => run(client.POST('/api/v0/word/templates', { body })),
    removeWordTemplate: (template: string) => run(client.DELETE('/api/v0/word/templates/{template}', at({ template }))),
    sendWordTemplate: (template: string, communes: string[]) =>
      run(client.POST('/api/v0/word/templates/{template}/send', { ...at({ template }), body: { communes } })),
  }
}
