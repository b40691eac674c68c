//! The intervals in which a partition is not read although it is not being handed over.

use engine::Time;

use super::{Activity, Kind, Ledger, Span};

fn span(owner: Option<usize>, from: Time, to: Time) -> Span {
    Span { owner, sharers: Vec::new(), from, to }
}

/// When each member was frozen or did not poll.
fn absences(activities: &[Activity<'_>], member_count: usize) -> Vec<Span> {
    let (mut states, mut found) = (vec![(false, false); member_count], Vec::<Span>::new());
    for activity in activities {
        let Some((is_frozen, is_paused)) = activity.member.map(|member| &mut states[member]) else { continue };
        let was_away = *is_frozen || *is_paused;
        match activity.kind {
            Kind::Freezes | Kind::Resumes => *is_frozen = activity.kind == Kind::Freezes,
            Kind::StopsPolling | Kind::PollsAgain => *is_paused = activity.kind == Kind::StopsPolling,
            Kind::Crashes | Kind::Gets => (*is_frozen, *is_paused) = (false, false),
            _ => {}
        }
        match (was_away, *is_frozen || *is_paused) {
            (false, true) => found.push(span(activity.member, activity.time(), Time::MAX)),
            (true, false) => {
                let open = found.iter_mut().rfind(|away| away.owner == activity.member);
                open.into_iter().for_each(|away| away.to = activity.time());
            }
            _ => {}
        }
    }
    found
}

/// Fills in the `stalls` and `reserved` of every row.
pub fn add(ledger: &mut Ledger, activities: &[Activity<'_>], member_count: usize) {
    let absences = absences(activities, member_count);
    let of_kind = |kind: Kind| activities.iter().filter(move |activity| activity.kind == kind);
    let session = |crash: &Activity<'_>| {
        let end = of_kind(Kind::IsRemoved).find(|end| end.member == crash.member && end.time() > crash.time());
        span(crash.member, crash.time(), end.map_or(Time::MAX, Activity::time))
    };
    let sessions: Vec<Span> = of_kind(Kind::Crashes).map(session).collect();
    for row in &mut ledger.rows {
        for (index, own) in row.spans.iter().enumerate() {
            let away = absences.iter().filter(|away| away.owner == own.owner && own.sharers.is_empty());
            let overlaps = away.map(|away| span(own.owner, away.from.max(own.from), away.to.min(own.to)));
            row.stalls.extend(overlaps.filter(|overlap| overlap.from < overlap.to));
            // The engine has no intervals for an empty group.
            let next = row.spans.get(index + 1);
            let resumes = next.map_or(Time::MAX, |next| next.from);
            row.stalls.extend((row.exists && own.to < resumes).then(|| span(None, own.to, resumes)));
            if let Some(gap) = next.filter(|next| next.owner.is_none()) {
                let session = sessions.iter().find(|session| session.owner == own.owner && session.from == gap.from);
                row.reserved.extend(session.map(|session| span(own.owner, gap.from, gap.to.min(session.to))));
            }
        }
    }
}
