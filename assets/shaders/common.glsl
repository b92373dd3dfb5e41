// What the shaders of the scene share. It stands before each of them, after the version, the number of HUES and which of
// them the FLOOR has.
precision highp float;

layout(std140) uniform Eye {
    mat4 clip_from_world;
    mat4 light_from_world;
    vec4 position;
    // to the right in the picture; then the pixels that a logical one has
    vec4 right;
    vec4 up;
    // towards the light; then the metres of a pixel of the shadow map
    vec4 to_light;
    vec4 background;
    // begin and end of the fog, half the picture's width and height in pixels
    vec4 fog_and_half;
    // middle and reach of the floor
    vec4 ground;
} eye;

layout(std140) uniform Paints {
    // rgb in linear light, opacity
    vec4 colour[HUES];
    // lit share, glowing share
    vec4 part[HUES];
    // rgb irradiance; 1 where halos and pools add light, 0 where pools cover
    vec4 ambient;
    // rgb irradiance, share of it that a shadow takes
    vec4 key;
    // rgb and opacity of the floor's grid
    vec4 grid;
    // middle and radii (x, z), then rgb and strength, four times
    vec4 pools[8];
} paints;

layout(std140) uniform Dimming {
    // strength, number of boxes
    vec4 settings;
    // for each box: its middle and the cosine of its yaw, then half its size and the sine
    vec4 spots[2 * SPOTS];
} dimming;

// How far a point fades into the background, because the caption points at something else.
float dim_share(vec3 world) {
    if (dimming.settings.x <= 0.0) return 0.0;
    for (int i = 0; i < int(dimming.settings.y); i++) {
        vec4 middle = dimming.spots[2 * i];
        vec4 reach = dimming.spots[2 * i + 1];
        vec3 off = world - middle.xyz;
        vec3 local = vec3(off.x * middle.w - off.z * reach.w, off.y, off.x * reach.w + off.z * middle.w);
        if (all(lessThan(abs(local), reach.xyz))) return 0.0;
    }
    return dimming.settings.x;
}

int material_of(vec4 look) {
    return int(look.x * 255.0 + 0.5);
}

vec3 turned(vec4 turn, vec3 v) {
    return v + 2.0 * cross(turn.xyz, cross(turn.xyz, v) + turn.w * v);
}

// Where a point is seen. Depths are 1 for the nearest and 0 for what is endlessly far away, and use all that there is.
vec4 seen(vec3 world) {
    vec4 clip = eye.clip_from_world * vec4(world, 1.0);
    clip.z = 2.0 * clip.z - clip.w;
    return clip;
}

// Opacity of the fog between the eye and a point.
float fog_share(vec3 world) {
    return smoothstep(eye.fog_and_half.x, eye.fog_and_half.y, distance(world, eye.position.xyz));
}

// Linear light as the screen wants it (sRGB).
vec3 encoded(vec3 light) {
    vec3 bright = 1.055 * pow(max(light, vec3(0.0)), vec3(1.0 / 2.4)) - 0.055;
    return mix(light * 12.92, bright, step(vec3(0.0031308), light));
}
