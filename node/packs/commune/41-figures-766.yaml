# Decision 766/QĐ-TTg of 23 June 2022, from secondary sources: its text was not at hand.
# What no register here records is unknown, and so is every total that contains it.

figures:
  - {id: unsynced, of: [dossiers], label: {vi: chưa có mã trên Cổng, en: without the portal's code}, at: received, where: "!has(MaTrenCong)", mend: [MaTrenCong]}
  - {id: scanned, of: [dossiers], label: {vi: có tệp đính kèm, en: with a file}, at: received, where: has(TepDinhKem)}
  - {id: with_result, of: [dossiers], label: {vi: có mã kết quả, en: with a result code}, at: resolved, where: has(MaKetQua) && !dropped}
  - {id: online_result, of: [dossiers], label: {vi: trực tuyến và có mã kết quả, en: online and with a result code}, at: received, where: KenhThucHien == "2" && has(MaKetQua)}
  # The portal's lists tell neither a result code nor whether the papers were scanned.
  - {id: listed, of: [dossiers], label: {vi: nhận theo danh sách của Cổng, en: received by the portal's list}, at: received,
     where: 'matches(MaHoSo, "(.*/)?([0-9.]+)?[A-Z][0-9][0-9.]+-[0-9]{6,8}-[0-9]{4,7}")'}
  - {id: listed_scanned, of: [dossiers], at: received,
     label: {vi: "theo danh sách của Cổng, có tệp đính kèm", en: "from the portal's list, with a file"},
     where: 'has(TepDinhKem) && matches(MaHoSo, "(.*/)?([0-9.]+)?[A-Z][0-9][0-9.]+-[0-9]{6,8}-[0-9]{4,7}")'}
  - {id: listed_result, of: [dossiers], at: resolved,
     label: {vi: "theo danh sách của Cổng, có mã kết quả", en: "from the portal's list, with a result code"},
     where: 'has(MaKetQua) && !dropped && matches(MaHoSo, "(.*/)?([0-9.]+)?[A-Z][0-9][0-9.]+-[0-9]{6,8}-[0-9]{4,7}")'}
  - {id: listed_ended, of: [dossiers], label: {vi: "theo danh sách của Cổng, đã kết thúc", en: "from the portal's list, ended"},
     at: resolved, where: 'matches(MaHoSo, "(.*/)?([0-9.]+)?[A-Z][0-9][0-9.]+-[0-9]{6,8}-[0-9]{4,7}")'}
  - {id: listed_open, of: [dossiers], label: {vi: "theo danh sách của Cổng, chưa xong", en: "from the portal's list, open"},
     until: resolved, where: 'ever_open && matches(MaHoSo, "(.*/)?([0-9.]+)?[A-Z][0-9][0-9.]+-[0-9]{6,8}-[0-9]{4,7}")'}
  - {id: listed_online, of: [dossiers], label: {vi: "trực tuyến theo danh sách của Cổng, chưa rõ mã kết quả", en: "online by the portal's list, result code unknown"},
     at: received, where: 'KenhThucHien == "2" && !has(MaKetQua) && matches(MaHoSo, "(.*/)?([0-9.]+)?[A-Z][0-9][0-9.]+-[0-9]{6,8}-[0-9]{4,7}")'}
  - {id: scanned_share, of: [dossiers], label: {vi: tỷ lệ số hóa, en: share digitised}, unit: percent, better: high,
     value: "otherwise(share(scanned - first(listed_scanned, 0), received - first(listed, 0)), unknown_if(received))",
     rows: scanned,
     note: {vi: Coi là đã số hóa khi có tệp đính kèm. Không tính hồ sơ lấy từ danh sách của Cổng.,
       en: A dossier with a file counts as digitised. Those from the portal's list are left out.}}
  - {id: handled, of: [dossiers], label: {vi: đã kết thúc hoặc đang giải quyết, en: ended or still open}, value: resolved + withdrawn + refused + stopped + open}
  - {id: kept_share, of: [dossiers, petitions], label: {vi: "tỷ lệ không trễ, kể cả việc chưa xong", en: "share not late, including open work"}, value: "100 - share(behind, in_time + late + open)", rows: behind, unit: percent}

  - {id: qd766.published, label: {vi: Thủ tục công bố đúng hạn, en: Procedures announced on time}, unit: points, max: 6, value: not_applicable,
     note: {vi: "Theo cách hiểu của chương trình, đây là việc của tỉnh và bộ.", en: The program takes this for the work of provinces and ministries.}}
  - {id: qd766.updated, label: {vi: Thủ tục cập nhật đúng hạn, en: Procedures updated on time}, unit: points, max: 4, value: not_applicable,
     note: {vi: "Theo cách hiểu của chương trình, đây là việc của tỉnh và bộ.", en: The program takes this for the work of provinces and ministries.}}
  - {id: qd766.described, label: {vi: Thủ tục công khai đủ nội dung, en: Procedures published in full}, unit: points, max: 2, value: not_applicable,
     note: {vi: "Theo cách hiểu của chương trình, đây là việc của tỉnh và bộ.", en: The program takes this for the work of provinces and ministries.}}
  - {id: qd766.synced, label: {vi: Hồ sơ đồng bộ lên Cổng, en: Dossiers on the national portal}, unit: points, max: 6, better: high,
     value: "6 * (100 - share(dossiers.unsynced, dossiers.received)) / 100", rows: dossiers.unsynced,
     note: {vi: Coi là đã đồng bộ khi hồ sơ có mã trên Cổng., en: A dossier counts as synced once it has the portal's code.}}
  - {id: qd766.transparency, label: {vi: "Cộng nhóm công khai, minh bạch", en: Transparency in total}, unit: points, max: 18, value: "total(qd766.published, qd766.updated, qd766.described, qd766.synced)"}

  - {id: qd766.on_time, label: {vi: Hồ sơ đúng hạn hoặc còn trong hạn, en: Dossiers on time or not yet due}, unit: points, max: 20, better: high,
     value: 20 * dossiers.kept_share / 100, rows: dossiers.behind,
     note: {vi: "Hồ sơ chưa xong xét ở cuối kỳ; lúc chờ bổ sung không tính. Sổ không ghi lần yêu cầu bổ sung thứ hai, mà Cổng coi là quá hạn.", en: "Open dossiers are judged at the period's end, without waits for papers. A second request for papers, which the portal counts as late, isn't recorded."}}
  - {id: qd766.progress, label: {vi: "Cộng nhóm tiến độ, kết quả giải quyết", en: Progress and results in total}, unit: points, max: 20, value: "total(qd766.on_time)"}

  - {id: qd766.offered, label: {vi: Thủ tục có dịch vụ trực tuyến, en: Procedures offered online}, unit: points, max: 2, value: unknown}
  - {id: qd766.used, label: {vi: Dịch vụ có phát sinh hồ sơ, en: Online services in use}, unit: points, max: 4, value: unknown}
  - {id: qd766.online, label: {vi: Hồ sơ trực tuyến, en: Online dossiers}, unit: points, max: 6, better: high,
     value: "min(6, otherwise(share(dossiers.online_result + first(dossiers.listed_online, 0), first(dossiers.with_channel, dossiers.received)), unknown_if(dossiers.received)) * qd766.synced / 50)",
     rows: dossiers.online,
     note: {vi: "Tính trên hồ sơ đã rõ kênh nộp, nhân với tỷ lệ đồng bộ; đủ điểm từ 50 %. Hồ sơ trực tuyến cần có mã kết quả, trừ khi lấy từ danh sách của Cổng.",
       en: "Of the dossiers with a known channel, multiplied by the share synced; full points from 50%. An online one needs a result code, unless it came by the portal's list."}}
  - {id: qd766.services, label: {vi: Cộng nhóm dịch vụ công trực tuyến, en: Online services in total}, unit: points, max: 12, value: "total(qd766.offered, qd766.used, qd766.online)"}

  - {id: qd766.paid, label: {vi: Hồ sơ thanh toán trực tuyến, en: Dossiers paid online}, unit: points, max: 6, value: unknown}
  - {id: qd766.payable, label: {vi: Thủ tục có thanh toán trực tuyến, en: Procedures payable online}, unit: points, max: 2, value: unknown}
  - {id: qd766.payments, label: {vi: Thủ tục có phát sinh thanh toán, en: Procedures with online payments}, unit: points, max: 2, value: unknown}
  - {id: qd766.payment, label: {vi: Cộng nhóm thanh toán trực tuyến, en: Online payment in total}, unit: points, max: 10, value: "total(qd766.paid, qd766.payable, qd766.payments)"}

  - {id: qd766.results, label: {vi: Hồ sơ có kết quả điện tử, en: Dossiers with an electronic result}, unit: points, max: 6, better: high,
     value: "min(6, 6 * otherwise(share(dossiers.with_result - first(dossiers.listed_result, 0), max(0, dossiers.handled - first(dossiers.listed_ended + dossiers.listed_open, 0))), unknown_if(dossiers.handled)) / 100)", rows: dossiers.with_result,
     note: {vi: "Coi là có khi hồ sơ ghi mã kết quả. Tính trên mọi hồ sơ nhận tại xã, kể cả chưa xong, theo điểm Cổng đã chấm cho một tỉnh trong tháng 8/2026.",
       en: "A result code counts as an electronic result. The share is of all dossiers received here, open ones too, as in the portal's points for one province in August 2026."}}
  - {id: qd766.scanned, label: {vi: Hồ sơ được số hóa, en: Dossiers digitised}, unit: points, max: 4, better: high,
     value: 4 * dossiers.scanned_share / 100, rows: dossiers.scanned,
     note: {vi: "Coi là đã số hóa khi có tệp đính kèm; danh sách của Cổng không cho biết điều này. Điểm tăng đều theo tỷ lệ, không có ngưỡng 80 %, theo điểm Cổng đã chấm cho một tỉnh trong tháng 8/2026.",
       en: "A dossier with a file counts as digitised; the portal's list doesn't tell. There is no threshold at 80%, as in the portal's points for one province in August 2026."}}
  - {id: qd766.copies, label: {vi: Chứng thực bản sao điện tử, en: Electronic certified copies}, unit: points, max: 2, value: unknown}
  - {id: qd766.reused, label: {vi: Dùng lại dữ liệu số hóa, en: Digitised data reused}, unit: points, max: 2, value: unknown}
  - {id: qd766.stored, label: {vi: Kết quả vào kho dữ liệu cá nhân, en: Results in personal storage}, unit: points, max: 4, value: unknown}
  - {id: qd766.linked_dossiers, label: {vi: Hồ sơ dùng dữ liệu dân cư, en: Dossiers using population data}, unit: points, max: 2, value: unknown}
  - {id: qd766.linked_procedures, label: {vi: Thủ tục nối dữ liệu dân cư, en: Procedures linked to population data}, unit: points, max: 2, value: unknown}
  - {id: qd766.digitisation, label: {vi: Cộng nhóm số hóa hồ sơ, en: Digitisation in total}, unit: points, max: 22, value: "total(qd766.results, qd766.scanned, qd766.copies, qd766.reused, qd766.stored, qd766.linked_dossiers, qd766.linked_procedures)"}

  - {id: qd766.petitions, label: {vi: Phản ánh xử lý đúng hạn, en: Petitions handled on time}, unit: points, max: 6, better: high,
     value: "6 * otherwise(petitions.kept_share, 100) / 100", rows: petitions.behind,
     note: {vi: Tính trên mọi phản ánh xử lý trong kỳ; không có thì đủ điểm., en: Of all petitions handled in the period; full points if there were none.}}
  - {id: qd766.satisfied, label: {vi: Hài lòng về xử lý phản ánh, en: Satisfaction with petitions}, unit: points, max: 6, better: high,
     value: "6 * otherwise(petitions.satisfaction, 100) / 100", rows: petitions.rated,
     note: {vi: Không có đánh giá nào thì đủ điểm., en: Full points if none was rated.}}
  - {id: qd766.reception, label: {vi: Hài lòng về giải quyết hồ sơ, en: Satisfaction with dossiers}, unit: points, max: 6, value: unknown}
  - {id: qd766.satisfaction, label: {vi: Cộng nhóm mức độ hài lòng, en: Satisfaction in total}, unit: points, max: 18, value: "total(qd766.petitions, qd766.satisfied, qd766.reception)"}

  - {id: qd766.measured, label: {vi: Điểm 766 tính được từ sổ của xã, en: Decision 766 points that the registers show}, unit: points, max: 54, better: high,
     value: "total(qd766.synced, qd766.on_time, qd766.online, qd766.results, qd766.scanned, qd766.petitions, qd766.satisfied)", rows: dossiers.behind}
  - {id: qd766.total, label: {vi: Tổng điểm 766, en: Decision 766 total}, unit: points, max: 100,
     value: "total(qd766.transparency, qd766.progress, qd766.services, qd766.payment, qd766.digitisation, qd766.satisfaction)", rows: dossiers.behind}

figure_sets:
  - id: qd766
    label: {vi: Quyết định 766, en: Decision 766}
    note:
      vi: Ước tính để tự theo dõi, không phải điểm chính thức. Công thức lấy từ nguồn thứ cấp, chưa đối chiếu văn bản gốc. “Chưa biết” là điều sổ của xã không ghi.
      en: An estimate for the office's own use, not the official score. The formulas come from secondary sources, not from the decision's text. “Unknown” is what no register here records.
    source: Quyết định 766/QĐ-TTg ngày 23/6/2022, theo tóm tắt của báo chí và mô tả của đơn vị vận hành
    confidence: S
    figures: [qd766.measured, qd766.on_time, qd766.synced, qd766.total]
    groups:
      - {label: {vi: "Công khai, minh bạch", en: Transparency}, figures: [qd766.published, qd766.updated, qd766.described, qd766.synced, qd766.transparency]}
      - {label: {vi: "Tiến độ, kết quả giải quyết", en: Progress and results}, figures: [qd766.on_time, qd766.progress]}
      - {label: {vi: Dịch vụ công trực tuyến, en: Online services}, figures: [qd766.offered, qd766.used, qd766.online, qd766.services]}
      - {label: {vi: Thanh toán trực tuyến, en: Online payment}, figures: [qd766.paid, qd766.payable, qd766.payments, qd766.payment]}
      - {label: {vi: Số hóa hồ sơ, en: Digitisation}, figures: [qd766.results, qd766.scanned, qd766.copies, qd766.reused, qd766.stored, qd766.linked_dossiers, qd766.linked_procedures, qd766.digitisation]}
      - {label: {vi: Mức độ hài lòng, en: Satisfaction}, figures: [qd766.petitions, qd766.satisfied, qd766.reception, qd766.satisfaction]}
