// Calls for the reports that a province asks for and its offices fill in.
import { at, type Schemas, type Transport } from '../../base/api/calls'
import { canOutlivePage } from '../../base/api/drafts'
import { keyed } from '../../base/api/idempotency'

export type AffectedHousehold = Schemas['AffectedHousehold']
export type ReliefList = Schemas['ReliefList']
export type Report = Schemas['Report']
export type FormSource = Schemas['FormSource']
export type ReportOffer = Schemas['ReportOffer']
export type ReportPage = Schemas['ReportPage']
export type ReportBlock = Schemas['ReportBlock']
export type ReportCell = Schemas['ReportCell']
export type ReportCommune = Schemas['ReportCommune']
export type ReportOrder = Schemas['ReportOrder']
export type ReportLine = Schemas['ReportLine']
export type ReportTrial = Schemas['ReportTrial']
export type ReportTying = Schemas['ReportTying']
export type Tie = Schemas['Tie']
export type TieCondition = Schemas['TieCondition']
export type TieField = Schemas['TieField']
export type TieRegister = Schemas['TieRegister']
export type TotalPreview = Schemas['TotalPreview']
export type DisasterState = Schemas['DisasterState']
export type DisasterKind = NonNullable<Schemas['DisasterInputBody']['kind']>
export type Filing = Schemas['Filing']
export type ReportChange = Schemas['FillReportInputBody']

/** One commune's answer instead of the total; an earlier answer instead of the latest. */
export type Which = { commune?: string; sending?: number }

export const reportsCalls = ({ client, run }: Transport) => ({
  reports: (news = false) => run(client.GET('/api/v0/reports', { params: { query: news ? { news } : {} } })),
  communeReports: (commune: string) => run(client.GET('/api/v0/reports', { params: { query: { commune } } })),
  report: (id: string, query: Which) => run(client.GET('/api/v0/reports/{id}', { params: { path: { id }, query } })),
  reportWorkbook: (id: string, query: Which) =>
    run<Blob>(client.GET('/api/v0/reports/{id}/workbook', { params: { path: { id }, query }, parseAs: 'blob' })),
  reportRows: (id: string, cell: string, from: number) =>
    run(client.GET('/api/v0/reports/{id}/rows', { params: { path: { id }, query: { cell, from } } })),
  reliefList: (id: string) => run(client.GET('/api/v0/reports/{id}/households', at({ id }))),
  fillReport: (id: string, body: ReportChange) =>
    run(client.PATCH('/api/v0/reports/{id}', { ...at({ id }), body, keepalive: canOutlivePage(body) })),
  sendReport: (id: string, version: string, final: boolean) =>
    run(client.POST('/api/v0/reports/{id}/send', { ...at({ id }), body: { version, final } })),
  remindReport: (id: string, commune?: string) =>
    run(client.POST('/api/v0/reports/{id}/remind', { params: { path: { id }, query: commune ? { commune } : {} } })),
  closeReport: (id: string, closed: boolean) =>
    run(client.PUT('/api/v0/reports/{id}/closed', { ...at({ id }), body: { closed } })),
  switchReportSum: (id: string, line: string, off: boolean) =>
    run(client.PUT('/api/v0/reports/{id}/sums', { ...at({ id }), body: { line, off } })),
  reportTotal: (id: string) => run(client.GET('/api/v0/reports/{id}/total', at({ id }))),
  previewReportTotal: (id: string, confirmed: string[]) =>
    run(client.POST('/api/v0/reports/{id}/total/preview', { ...at({ id }), body: { confirmed } })),
  approveReportTotal: (id: string, version: string, confirmed: string[]) =>
    run(client.POST('/api/v0/reports/{id}/total', { ...at({ id }), body: { version, confirmed } })),
  previewReport: (body: Schemas['ReportTemplate']) => run(client.POST('/api/v0/reports/preview', { body })),
  requestReport: (body: ReportOrder, key: string) => run(client.POST('/api/v0/reports', { body, ...keyed(key) })),
  reportQuestions: (id: string) => run(client.GET('/api/v0/reports/{id}/questions', at({ id }))),
  ownForms: (all: boolean) => run(client.GET('/api/v0/own-forms', { params: { query: { all } } })),
  addOwnForm: (body: Schemas['OwnFormOrder']) => run(client.POST('/api/v0/own-forms', { body })),
  removeOwnForm: (id: string, removed: boolean) =>
    run(client.PUT('/api/v0/own-forms/{id}/removed', { ...at({ id }), body: { removed } })),
  beginDisaster: (body: Schemas['DisasterInputBody'], key: string) =>
    run(client.POST('/api/v0/reports/disaster', { body, ...keyed(key) })),
  fileDisaster: (id: string, body: Filing) => run(client.POST('/api/v0/reports/{id}/filing', { ...at({ id }), body })),
  centreNotice: (id: string) => run(client.GET('/api/v0/reports/{id}/centre', at({ id }))),
  tellCentre: (id: string, on: boolean) =>
    run(client.PUT('/api/v0/reports/{id}/centre', { ...at({ id }), body: { on } })),
})
