/* A twin beside each node, and what is told when both differ. */
#ifndef SIM_JUDGE_TWIN_COMPARISON_H
#define SIM_JUDGE_TWIN_COMPARISON_H

#include "sim/judge/judge.h"
#include "sim/judge/model/twin.h"

size_t twins_size(const struct scenario *scenario);
void twins_init(const struct judge *judge);
void twins_observe(const struct judge *judge);
/* Have a node and its twin been the same so far, since the node started, or does the twin follow it? */
bool twins_agree(const struct judge *judge, uint32_t node);
/* The node has differed. If its core is real, the twin follows it from now on: real_model_refresh() copies its state. */
void twins_diverge(const struct judge *judge, uint32_t node);
bool twins_follow(const struct judge *judge, uint32_t node);
/* The twin of a node, as it was when both last agreed. */
const struct twin *twins_look(const struct judge *judge, uint32_t node);
struct twin *twin_beside(const struct judge *judge, uint32_t node);
void twins_wake(const struct judge *judge, uint32_t node, bool awake);
/* Applies the observed reload to a model, and records what it does to votes. */
void twins_reload(const struct judge *judge, struct twin *twin, struct twin_acts *acts);
/* At rest: a node must say of another, or of itself, what its twin says. */
void twins_ask(const struct judge *judge, uint32_t node, uint32_t of);

/* ---- real_daemon_model.c ---- */
void real_model_observe(const struct judge *judge);
/* At rest: the twin is from now on as its daemon says of itself. */
void real_model_refresh(const struct judge *judge, uint32_t node);

/* ---- twins_rules.c ---- */
enum twins_audience { TWINS_SNAPSHOT, TWINS_FIRST, TWINS_REPEATED }; /* one client; the newest tracker; the others */
/* due: what the twin does, came: what the node does; NULL: nothing. */
enum rule_number twins_rule(const struct twin *twin, const struct twin_act *due, const struct twin_act *came,
			    enum twins_audience audience);
enum rule_number twins_rule_of_timer(uint32_t timer);
enum rule_number twins_rule_of_list(const struct twin *twin, const struct vq_notification *came);
enum rule_number twins_rule_of_info(const struct twin *twin, const struct vq_info *due, const struct vq_info *came);
/* Both agree on what trackers are told, or on something else. */
void twins_exercise_news(const struct judge *judge, const struct twin_act *act, enum twins_audience audience);
void twins_exercise(const struct judge *judge, const struct twin *twin, const struct twin_act *act);

/* ---- twins_words.c ---- */
void twins_say_act(char text[512], const struct judge *judge, const struct twin_act *act);
const char *twins_say_timer(uint32_t timer);
/* The nodelist or quorum notification that the twin would send. */
void twins_say_listed(char text[512], const struct twin *twin, const struct twin_act *act);
void twins_say_info(char text[512], const struct vq_info *info);

#endif
