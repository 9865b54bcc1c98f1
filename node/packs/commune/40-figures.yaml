# The office's operations. These are the program's own figures, and no decree's. The keys are
# explained in kpi/FORMAT.md. Targets are proposals, which an office replaces in its settings.

figures:
  - {id: received, of: [dossiers, petitions, tasks, letters, documents, all], label: {vi: tiếp nhận, en: received}, at: received,
     heading: {vi: "{register} đã tiếp nhận", en: "{register} received"},
     public: {vi: "Số việc mà xã tiếp nhận trong tháng.",
       en: "How many the commune received in the month."}}
  - {id: resolved, of: [dossiers, petitions, tasks, letters, documents, all], label: {vi: đã giải quyết, en: resolved}, at: resolved,
     where: "!dropped", heading: {vi: "{register} đã giải quyết", en: "{register} resolved"},
     public: {vi: "Số việc giải quyết xong trong tháng, không kể việc rút, dừng, không tiếp nhận.",
       en: "How many were resolved in the month, without those that were withdrawn, stopped or refused."}}
  - id: reopened
    of: [dossiers, petitions, tasks, letters, documents, all]
    rare: true
    label: {vi: mở lại, en: reopened}
    heading: {vi: "{register} mở lại", en: "{register} reopened"}
    note:
      vi: Việc đã kết thúc ở một tháng trước và được mở lại trong kỳ. Lần kết thúc trước vẫn tính cho tháng đó.
      en: Work that ended in an earlier month and was reopened in the period. Its earlier ending still counts there.
    at: reopened
  - {id: withdrawn, of: [dossiers], rare: true, label: {vi: công dân rút, en: withdrawn}, at: resolved,
     where: status == "7" && !prepared, heading: {vi: Hồ sơ công dân rút, en: Dossiers withdrawn}}
  - {id: refused, of: [dossiers], rare: true, label: {vi: không tiếp nhận, en: refused}, at: resolved,
     where: status == "3" && !prepared, heading: {vi: Hồ sơ không tiếp nhận, en: Dossiers refused}}
  - {id: stopped, of: [dossiers], rare: true, label: {vi: dừng xử lý, en: stopped}, at: resolved,
     where: status == "8" && !prepared, heading: {vi: Hồ sơ dừng xử lý, en: Dossiers stopped}}
  # A dossier that ends without a result isn't resolved, but it is on time or late like any other, as the national
  # portal counts it. Otherwise stopping a late dossier would improve the figures.
  - id: in_time
    of: [dossiers, petitions, tasks, letters, documents, all]
    label: {vi: xong trong hạn, en: ended in time}
    heading: {vi: "{register} kết thúc trong hạn", en: "{register} ended in time"}
    at: resolved
    where: resolved <= first_due
    public: {vi: "Số việc kết thúc trong tháng và trong hạn ban đầu, kể cả việc rút, dừng, không tiếp nhận.",
      en: "How many ended in the month by their first deadline, including the withdrawn, stopped and refused."}
  - id: late
    of: [dossiers, petitions, tasks, letters, documents, all]
    rare: true
    label: {vi: xong trễ hạn, en: ended late}
    heading: {vi: "{register} kết thúc trễ hạn", en: "{register} ended late"}
    at: resolved
    where: resolved > first_due
    public: {vi: "Số việc kết thúc trong tháng nhưng sau hạn ban đầu, kể cả việc đã được gia hạn.",
      en: "How many ended in the month after their first deadline, even if that was extended."}
    better: low
  - id: open
    of: [dossiers, petitions, tasks, letters, documents, all]
    label: {vi: đang giải quyết, en: open}
    heading: {vi: "{register} đang giải quyết", en: "Open {register}"}
    where: ever_open
    until: resolved
  # An officer's lists say "overdue" by the current deadline, so this figure's name says which deadline it means.
  - id: overdue
    of: [dossiers, petitions, tasks, letters, documents, all]
    rare: true
    label: {vi: "quá hạn (kể cả đã gia hạn)", en: open past the first deadline}
    heading: {vi: "{register} quá hạn (kể cả đã gia hạn)", en: "{register} overdue (even if extended)"}
    note:
      vi: Chưa xong và đã qua hạn ban đầu, kể cả việc đã gia hạn. Thời gian chờ bổ sung không tính.
      en: Open and past its first deadline, even if it was extended. A wait for papers doesn't count.
    where: ever_open
    after: first_due
    until: resolved
    better: low
    target: 0
  - id: on_time
    of: [dossiers, petitions, tasks, letters, documents, all]
    label: {vi: tỷ lệ đúng hạn, en: on time}
    heading: {vi: "{register} đúng hạn (việc đã kết thúc)", en: "{register} on time (of those ended)"}
    note:
      vi: Trong số việc có hạn và đã kết thúc trong kỳ; việc chưa xong không tính, dù đã quá hạn. Tính theo hạn ban đầu; việc đã trễ thì gia hạn rồi vẫn là trễ. Thời gian chờ bổ sung không tính. Hồ sơ rút, dừng hoặc không tiếp nhận được xét theo lúc kết thúc.
      en: Of what had a deadline and ended in the period. Open work isn't counted, even if it is overdue. The first deadline counts, so an extension doesn't make late work punctual. A wait for papers moves it. A withdrawn, stopped or refused dossier is judged by when it ended.
    public: {vi: "Phần trăm việc xong trong hạn ban đầu, trong số việc có hạn và kết thúc trong tháng.",
      en: "The percentage that met the first deadline, of those that had one and ended in the month."}
    value: share(in_time, in_time + late)
    rows: late
    unit: percent
    better: high
    target: 95
    bands: [75, 90]
  - id: behind
    of: [dossiers, petitions, tasks, letters, documents, all]
    label: {vi: xong trễ hoặc đang quá hạn, en: late or overdue}
    value: late + overdue
  # Rankings use this share, because leaving late work unfinished improves on_time.
  - id: punctual
    of: [dossiers, petitions, tasks, letters, documents, all]
    label: {vi: "đúng hạn, tính cả việc đang trễ", en: "on time, counting late open work"}
    heading: {vi: "{register} đúng hạn (cả việc đang trễ)", en: "{register} on time (with overdue)"}
    note:
      vi: Số việc xong trong hạn ban đầu, chia cho số việc có hạn đã kết thúc trong kỳ cộng số việc quá hạn (kể cả đã gia hạn) lúc cuối kỳ. Việc chưa xong mà còn trong hạn không tính.
      en: What ended by its first deadline, of all that had a deadline and ended in the period or was open past that deadline at its end. Open work that isn't due yet doesn't count.
    value: share(in_time, in_time + late + overdue)
    rows: behind
    unit: percent
    better: high
    target: 95
    bands: [75, 95]
  - id: extended_resolved
    of: [dossiers, petitions, tasks, letters, documents, all]
    rare: true
    label: {vi: xong sau khi gia hạn, en: resolved after an extension}
    at: resolved
    where: has(extended)
  - id: extended_open
    of: [dossiers, petitions, tasks, letters, documents, all]
    rare: true
    label: {vi: "đã gia hạn, chưa xong", en: extended and still open}
    where: ever_open
    after: extended
    until: resolved
  - id: extended
    of: [dossiers, petitions, tasks, letters, documents, all]
    label: {vi: đã gia hạn, en: extended}
    heading: {vi: "{register} đã gia hạn", en: "Extended {register}"}
    note:
      vi: Việc đã gia hạn, trong số việc xong trong kỳ hoặc chưa xong lúc cuối kỳ.
      en: Extended work, among what was resolved in the period or was open at its end.
    value: extended_resolved + extended_open
    better: low
  - {id: untimed, of: [dossiers, petitions], rare: true, label: {vi: xong mà không tính được thời gian, en: resolved without a known duration}, at: resolved, where: "!(resolved >= received) && !dropped"}
  - {id: minutes, of: [dossiers, petitions], label: {vi: tổng thời gian giải quyết, en: total time taken}, at: resolved, where: resolved >= received && !dropped, sum: "minutes(received, resolved)", unit: minutes}
  - id: days
    of: [dossiers, petitions]
    label: {vi: thời gian trung bình, en: average time}
    note: {vi: "Ngày theo lịch, kể cả lúc chờ bổ sung.", en: "Calendar days, including any wait for papers."}
    value: minutes / (resolved - untimed) / 1440
    rows: resolved
    unit: days
    better: low
  - {id: online, of: [dossiers], label: {vi: nộp trực tuyến, en: submitted online}, at: received, where: KenhThucHien == "2",
     public: {vi: "Số hồ sơ tiếp nhận trong tháng được nộp trực tuyến.",
       en: "How many of the month's new dossiers were submitted online."}}
  - {id: with_channel, of: [dossiers], label: {vi: đã rõ kênh nộp, en: with a known channel}, at: received,
     where: has(KenhThucHien),
     public: {vi: "Số hồ sơ tiếp nhận trong tháng có ghi nộp trực tiếp, trực tuyến hay qua bưu chính.",
       en: "How many of the month's new dossiers are known to have come in person, online or by post."}}
  - {id: no_channel, of: [dossiers], rare: true, label: {vi: chưa rõ kênh nộp, en: channel unknown}, at: received,
     where: "!has(KenhThucHien)", mend: [KenhThucHien]}
  # The other facts that a dossier may lack. The overview shows each count beside the figures that depend on it.
  - {id: no_ending, of: [dossiers], rare: true, label: {vi: chưa rõ ngày kết thúc, en: day of ending unknown},
     note: {vi: "Nhận trong kỳ và đã kết thúc, nhưng không tính là đã giải quyết ở kỳ nào.",
       en: "They were received in the period and have ended, but count as resolved in no period."},
     at: received, where: "closed && !has(resolved)", mend: [resolved]}
  - {id: no_status_open, of: [dossiers], rare: true,
     label: {vi: "chưa rõ trạng thái, chưa ghi kết thúc", en: "status unknown, without an ending"},
     where: "ever_open && !has(status)", until: resolved, mend: [status]}
  - {id: no_status_ended, of: [dossiers], rare: true,
     label: {vi: "chưa rõ trạng thái, đã kết thúc", en: "status unknown, ended"},
     at: resolved, where: "!has(status)", mend: [status]}
  - {id: no_status, of: [dossiers], label: {vi: chưa rõ trạng thái, en: status unknown},
     value: no_status_open + no_status_ended}
  - {id: no_receipt_open, of: [dossiers], rare: true,
     label: {vi: "chưa rõ ngày nhận, chưa xong", en: "day of receipt unknown, open"},
     where: "ever_open && !has(received)", until: resolved, mend: [received]}
  - {id: no_receipt_ended, of: [dossiers], rare: true,
     label: {vi: "chưa rõ ngày nhận, đã kết thúc", en: "day of receipt unknown, ended"},
     at: resolved, where: "!has(received) && !prepared", mend: [received]}
  - {id: no_receipt, of: [dossiers], label: {vi: chưa rõ ngày nhận, en: day of receipt unknown},
     note: {vi: "Kết thúc trong kỳ hoặc chưa xong lúc cuối kỳ, nhưng không tính là tiếp nhận ở kỳ nào.",
       en: "They ended in the period or were open at its end, but count as received in no period."},
     value: no_receipt_open + no_receipt_ended}
  - {id: online_share, of: [dossiers], label: {vi: tỷ lệ trực tuyến, en: share online}, value: "share(online, with_channel)", rows: online, unit: percent, better: high,
     public: {vi: "Phần trăm hồ sơ nộp trực tuyến, trong số hồ sơ tiếp nhận trong tháng đã rõ kênh nộp.",
       en: "The percentage submitted online, of the month's new dossiers whose channel is known."}}
  - {id: supplemented, of: [dossiers], rare: true, label: {vi: phải bổ sung, en: asked for more papers}, at: received, where: has(NgayYeuCauBoSung),
     public: {vi: "Số hồ sơ tiếp nhận trong tháng mà xã đã yêu cầu bổ sung giấy tờ.",
       en: "For how many of the month's new dossiers the commune asked for more papers."}}
  - {id: supplement_share, of: [dossiers], label: {vi: tỷ lệ phải bổ sung, en: share asked for more papers}, value: "share(supplemented, received)", rows: supplemented, unit: percent, better: low,
     note: {vi: "Trong số hồ sơ tiếp nhận trong kỳ, kể cả khi yêu cầu bổ sung sau kỳ.",
       en: "Of the dossiers received in the period, even if papers were asked for later."},
     public: {vi: "Phần trăm hồ sơ phải bổ sung giấy tờ, trong số hồ sơ tiếp nhận trong tháng.",
       en: "The percentage of the month's new dossiers that needed more papers."}}
  - {id: rated, of: [petitions], label: {vi: có đánh giá, en: rated}, at: resolved, where: has(HaiLong)}
  - {id: satisfied, of: [petitions], label: {vi: được đánh giá hài lòng, en: rated satisfied}, at: resolved, where: HaiLong == "good"}
  - {id: satisfaction, of: [petitions], label: {vi: tỷ lệ hài lòng, en: satisfaction}, value: "share(satisfied, rated)", rows: rated, unit: percent, better: high,
     note: {vi: "Trong số phản ánh kết thúc trong kỳ, kể cả khi được đánh giá sau kỳ.",
       en: "Of the petitions that ended in the period, even if they were rated later."}}
  - {id: received, of: [copies], label: {vi: số việc, en: requests}, at: received,
     public: {vi: "Số lượt chứng thực bản sao trong tháng. Một lượt có thể gồm nhiều bản.",
       en: "How many requests for certified copies were served in the month. One may be for several copies."}}
  - {id: made, of: [copies], label: {vi: số bản sao, en: copies made}, at: received, sum: SoBan}
  - {id: fees, of: [copies, signatures, transactions], label: {vi: phí đã thu, en: fees}, at: received, sum: Phi,
     unit: dong, note: {vi: "Tiền thu trong kỳ, trừ tiền hoàn trong kỳ.", en: "Taken in the period, less its refunds."}}
  - {id: fees, of: [dossiers], label: {vi: phí đã thu, en: fees}, at: NgayThuPhi, sum: Phi,
     unit: dong, note: {vi: "Tiền thu trong kỳ, trừ tiền hoàn trong kỳ.", en: "Taken in the period, less its refunds."}}

figure_sets:
  - id: operations
    label: {vi: Công việc, en: Operations}
    figures: [all.received, all.open, all.overdue, all.on_time]
    groups:
      - label: {vi: Hồ sơ, en: Dossiers}
        figures: [dossiers.received, dossiers.reopened,
          dossiers.resolved, dossiers.open, dossiers.overdue, dossiers.on_time, dossiers.punctual, dossiers.extended, dossiers.days, dossiers.online_share, dossiers.supplement_share,
          dossiers.withdrawn, dossiers.refused, dossiers.stopped, dossiers.no_channel, dossiers.no_status,
          dossiers.no_receipt, dossiers.no_ending, dossiers.fees]
      - label: {vi: Phản ánh, en: Petitions}
        figures: [petitions.received, petitions.reopened,
          petitions.resolved, petitions.open, petitions.overdue, petitions.on_time, petitions.punctual, petitions.extended, petitions.days, petitions.satisfaction]
      - {label: {vi: Nhiệm vụ, en: Tasks}, figures: [tasks.received, tasks.reopened,
          tasks.open, tasks.overdue, tasks.on_time, tasks.extended]}
      - {label: {vi: Đơn thư, en: Letters}, figures: [letters.received, letters.reopened,
          letters.open, letters.overdue, letters.on_time, letters.extended]}
      - {label: {vi: Văn bản đến, en: Incoming documents}, figures: [documents.received, documents.reopened,
          documents.open, documents.overdue, documents.on_time, documents.extended]}
      - {label: {vi: Chứng thực, en: Certified copies}, figures: [copies.received, copies.made, copies.fees]}
      - {label: {vi: Chứng thực chữ ký, en: Certified signatures}, figures: [signatures.fees]}
      - {label: {vi: Chứng thực giao dịch, en: Certified transactions}, figures: [transactions.fees]}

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
      - {id: 2, name: MucTieu, label: {vi: Mục tiêu, en: Target}, type: integer, hint: {vi: "Để trống: không đặt mục tiêu", en: "Empty: no target"}}
      - {id: 3, name: TuNgay, label: {vi: Áp dụng từ ngày, en: From}, type: date, required: true, sortable: true}
      - {id: 4, name: CanCu, label: {vi: Căn cứ, en: Basis}, type: text, max: 300}
    sections:
      - {label: {vi: Mục tiêu, en: Target}, fields: [ChiSo, MucTieu, TuNgay, CanCu]}
