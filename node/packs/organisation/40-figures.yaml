# The figures of the Party committee and of the Fatherland Front. They are the commune's for tasks and incoming
# documents, whose file explains them, and a test keeps their formulas the same.

figures:
  - {id: received, of: [tasks, documents, all], label: {vi: tiếp nhận, en: received}, at: received,
     heading: {vi: "{register} đã tiếp nhận", en: "{register} received"}}
  - {id: resolved, of: [tasks, documents, all], label: {vi: đã giải quyết, en: resolved}, at: resolved,
     where: "!dropped", heading: {vi: "{register} đã giải quyết", en: "{register} resolved"}}
  - {id: reopened, of: [tasks, documents, all], rare: true, label: {vi: mở lại, en: reopened}, at: reopened,
     heading: {vi: "{register} mở lại", en: "{register} reopened"}}
  - {id: in_time, of: [tasks, documents, all], label: {vi: xong trong hạn, en: ended in time}, at: resolved,
     where: resolved <= first_due, heading: {vi: "{register} kết thúc trong hạn", en: "{register} ended in time"}}
  - {id: late, of: [tasks, documents, all], rare: true, label: {vi: xong trễ hạn, en: ended late}, at: resolved,
     where: resolved > first_due, better: low,
     heading: {vi: "{register} kết thúc trễ hạn", en: "{register} ended late"}}
  - {id: open, of: [tasks, documents, all], label: {vi: đang giải quyết, en: open}, where: ever_open, until: resolved,
     heading: {vi: "{register} đang giải quyết", en: "Open {register}"}}
  - id: overdue
    of: [tasks, documents, all]
    rare: true
    label: {vi: "quá hạn (kể cả đã gia hạn)", en: open past the first deadline}
    heading: {vi: "{register} quá hạn (kể cả đã gia hạn)", en: "{register} overdue (even if extended)"}
    where: ever_open
    after: first_due
    until: resolved
    better: low
    target: 0
  - id: on_time
    of: [tasks, documents, all]
    label: {vi: tỷ lệ đúng hạn, en: on time}
    heading: {vi: "{register} đúng hạn (việc đã kết thúc)", en: "{register} on time (of those ended)"}
    note:
      vi: Trong số việc có hạn và đã kết thúc trong kỳ, tính theo hạn ban đầu. Việc chưa xong không tính.
      en: Of what had a deadline and ended in the period, by its first deadline. Open work isn't counted.
    value: share(in_time, in_time + late)
    rows: late
    unit: percent
    better: high
    target: 95
    bands: [75, 90]
  - {id: behind, of: [tasks, documents, all], label: {vi: xong trễ hoặc đang quá hạn, en: late or overdue},
     value: late + overdue}
  - id: punctual
    of: [tasks, documents, all]
    label: {vi: "đúng hạn, tính cả việc đang trễ", en: "on time, counting late open work"}
    heading: {vi: "{register} đúng hạn (cả việc đang trễ)", en: "{register} on time (with overdue)"}
    note:
      vi: Số việc xong trong hạn ban đầu, chia cho số việc có hạn đã kết thúc trong kỳ cộng số việc đang quá hạn.
      en: What ended by its first deadline, of all that ended in the period or was overdue at its end.
    value: share(in_time, in_time + late + overdue)
    rows: behind
    unit: percent
    better: high
    target: 95
    bands: [75, 95]

figure_sets:
  - id: operations
    label: {vi: Công việc, en: Operations}
    figures: [all.received, all.open, all.overdue, all.on_time]
    groups:
      - label: {vi: Nhiệm vụ, en: Tasks}
        figures: [tasks.received, tasks.reopened, tasks.open, tasks.overdue, tasks.on_time]
      - label: {vi: Văn bản đến, en: Incoming documents}
        figures: [documents.received, documents.reopened, documents.open, documents.overdue, documents.on_time]
  - id: morning
    label: {vi: Sáng nay, en: This morning}
    figures: [tasks.punctual, tasks.open, documents.punctual, all.overdue]
  - id: province
    label: {vi: Xếp hạng, en: Ranking}
    figures: [tasks.punctual, tasks.received, tasks.overdue, documents.punctual]

code_lists:
  ChiSo: {label: {vi: Chỉ số, en: Figure}, fill: figures}

collections:
  - id: targets
    label: {vi: Mục tiêu của các chỉ số, en: Targets of figures}
    place: settings
    title: ChiSo
    same: [{fields: [ChiSo, TuNgay]}]
    columns: [ChiSo, MucTieu, TuNgay, CanCu]
    sort: {field: TuNgay, desc: true}
    fields:
      - {id: 1, name: ChiSo, label: {vi: Chỉ số, en: Figure}, type: code, list: ChiSo, required: true}
      - {id: 2, name: MucTieu, label: {vi: Mục tiêu, en: Target}, type: integer,
         hint: {vi: "Để trống: không đặt mục tiêu", en: "Empty: no target"}}
      - {id: 3, name: TuNgay, label: {vi: Áp dụng từ ngày, en: From}, type: date, required: true,
         sortable: true}
      - {id: 4, name: CanCu, label: {vi: Căn cứ, en: Basis}, type: text, max: 300}
    sections:
      - {label: {vi: Mục tiêu, en: Target}, fields: [ChiSo, MucTieu, TuNgay, CanCu]}
