/* Builds the configuration of corosync-qdevice (conf.h) from individual settings that are known to be valid. */
#ifndef SIM_SEARCH_SHRINK_DEVICE_SETTINGS_H
#define SIM_SEARCH_SHRINK_DEVICE_SETTINGS_H

#include "sim/conf/conf.h"

/* The settings are sorted by key, and must outlive the result. */
struct conf_device device_of_settings(const struct conf_setting *settings, uint32_t count);

#endif
